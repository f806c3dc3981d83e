#pragma once

#include "actors/node_api/node_call.hpp"

#include <string>

namespace jindou::actors {

/// True if an upload may store the file of a managed key. A hold must keep the
/// file, and the chat of the upload must not have lost it by a revocation.
waiting<result<bool>> may_store_file(node_call call, std::string key);

} // namespace jindou::actors
