#pragma once

#include "actors/http/server/http_service.hpp"
#include "messages/dialects.hpp"

namespace jindou::actors::http {

/// True for the calls with which the operators of WuKongIM v3 update the system
/// accounts in the cache of each node. A node needs no such call, so it only
/// reports a success. They have no route, because other dialects lack them.
inline bool is_cache_call(const option_values& config, const http_request& x) {
  return has_rule(config, dialect_rule::cache_calls_exist) && x.method == "POST"
         && (x.path == "/user/systemuids_add_to_cache"
             || x.path == "/user/systemuids_remove_from_cache");
}

} // namespace jindou::actors::http
