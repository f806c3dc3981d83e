#pragma once

#include "actors/chat/files/api/file_addresses.hpp"
#include "actors/http/api/http_call.hpp"

#include <cstdint>

/// Makes the addresses of files for the caller of a request.
/// Shape: the node has a store for files.
namespace jindou::actors::http {

signed_upload upload_for(const http_context& call, const announced_file& x);

download_signer download_signer_for(const http_context& call);

/// Rejects an upload that would not fit on the disk of the node.
result<void, api_error> need_disk_space(const http_context& call,
                                        std::uint64_t size);

} // namespace jindou::actors::http
