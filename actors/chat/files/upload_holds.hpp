#pragma once

#include "actors/node_api/node_call.hpp"
#include "messages/chat/files/uploader.hpp"
#include "messages/options.hpp"

#include <string>

namespace jindou::actors {

/// True if an upload may store its file now. For a managed key, a hold must
/// keep the file, and the chat of the upload must not have lost it by a
/// revocation. A user must still have the right to write there, and must not
/// change a frozen group to which the key was forwarded ahead of its bytes.
waiting<result<bool>> may_store_file(node_call call, std::string key,
                                     uploader by, shared_options config);

} // namespace jindou::actors
