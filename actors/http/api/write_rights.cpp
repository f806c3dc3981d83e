#include "actors/http/api/write_rights.hpp"

#include "actors/node_api/write_access.hpp"
#include "actors/sessions/session_events.hpp"

#include <utility>
#include <vector>

namespace jindou::actors::http {

api_error rejected_like_send(ruling why) {
  const auto e = why.error;
  if (why.cause == rejection_cause::observer)
    return observer_only();
  if (e == errc::rate_limited)
    return with_cause(
      {429, "resource_exhausted", "the rate limit of SENDs is exceeded"},
      cause_of_ruling(why));
  if (e == errc::too_large)
    return invalid_request("field payload is too long");
  if ((e >= errc::banned && e <= errc::not_allowed) || e == errc::vetoed)
    return with_cause(
      not_allowed("the user may not send this: " + std::string{to_string(e)}),
      cause_of_ruling(why));
  return message_error_of(e);
}

waiting<result<void, api_error>>
need_right_to_write(http_call& call, std::string uid, channel_key channel) {
  std::vector<channel_key> one{std::move(channel)};
  const auto found = co_await may_write(call, std::move(uid), std::move(one),
                                        *call.options.config);
  const auto why = found ? found->front() : ruling{found.error()};
  if (why.error != errc::none)
    co_return rejected_like_send(why);
  co_return result<void, api_error>{};
}

} // namespace jindou::actors::http
