#pragma once

#include "actors/http/api/http_call.hpp"
#include "actors/http/api/search/user_search.hpp"

#include <string>

namespace jindou::actors::http {

/// The action of /plugins/wk.plugin.search/usersearch. It returns the JSON of
/// the response, so `steps` can use it with `as_written`.
waiting<result<std::string, bad_request>> search_messages(http_call& call,
                                                          user_search request);

} // namespace jindou::actors::http
