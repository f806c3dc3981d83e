#pragma once

#include "actors/chat/files/api/file_requests.hpp"
#include "actors/http/api/http_call.hpp"

#include <cstdint>
#include <optional>

/// Lets the back end give a chat a file that exists without any hold, such as
/// one that is newer than a restored backup.
namespace jindou::actors::http {

/// Returns the size of the file, if the caller may forward it in this way.
waiting<result<std::optional<std::uint64_t>, api_error>>
find_unheld_file(http_call& call, const file_forward_request& x);

/// Gives `x.to` a permanent hold, because the node cannot know which older
/// messages name the file.
/// Errors: `not_allowed` if that hold has been revoked meanwhile.
waiting<result<void>> hold_recovered_file(http_call& call,
                                          const file_forward_request& x,
                                          std::uint64_t size);

} // namespace jindou::actors::http
