#include "actors/http/api/write_rights.hpp"

#include "actors/node_api/write_access.hpp"

#include <utility>
#include <vector>

namespace jindou::actors::http {

api_error rejected_like_send(errc e) {
  if (e == errc::rate_limited)
    return {429, "resource_exhausted", "the rate limit of SENDs is exceeded"};
  if (e == errc::too_large)
    return invalid_request("field payload is too long");
  if ((e >= errc::banned && e <= errc::not_allowed) || e == errc::vetoed)
    return not_allowed("the user may not send this: "
                       + std::string{to_string(e)});
  return message_error_of(e);
}

waiting<result<void, api_error>>
need_right_to_write(http_call& call, std::string uid, channel_key channel) {
  std::vector<channel_key> one{std::move(channel)};
  const auto found
    = co_await may_write(call, std::move(uid), std::move(one),
                         call.options.config->auth.whitelist_off_of_person);
  if (const auto e = found ? found->front() : found.error(); e != errc::none)
    co_return rejected_like_send(e);
  co_return result<void, api_error>{};
}

} // namespace jindou::actors::http
