#include "actors/http/api/guards/policy_check.hpp"

#include "actors/chat/groups/api/social_requests.hpp"
#include "actors/http/api/steps.hpp"
#include "actors/sessions/session_events.hpp"

#include <string>

namespace jindou::actors::http {

namespace {

api_error error_of_decision(const policy::decision& x, policy::action what,
                            const channel_key& chat) {
  const auto& why = x.why;
  if (why.cause == rejection_cause::observer)
    return {403, "observer_only", "the user only observes the group"};
  if (x.groups_are_off)
    return not_allowed("users cannot manage groups, because "
                       "client-api.groups-on is off");
  if (policy::is_writing(what, chat))
    return rejected_like_send(why);
  if (what == policy::action::list_observers)
    return not_allowed("the user's role does not allow this call");
  if (why == errc::send_banned || why == ruling{errc::banned})
    return with_cause(social_error_of(errc::send_banned), cause_of_ruling(why));
  return social_error_of(why.error);
}

} // namespace

waiting<result<void, api_error>> need_right(http_call& call,
                                            policy::action what) {
  const auto res
    = co_await ask_policy(call, call.access, what, *call.options.config);
  if (!res)
    co_return has_node_detail(res.error())
      ? error_of(res.error(), call.options.node)
      : message_error_of(res.error());
  if (res->why != errc::none)
    co_return error_of_decision(*res, what, call.access.chat);
  co_return result<void, api_error>{};
}

api_error rejected_like_send(ruling why) {
  const auto e = why.error;
  if (e == errc::rate_limited)
    return with_cause(
      {429, "resource_exhausted", "the rate limit of SENDs is exceeded"},
      cause_of_ruling(why));
  if (e == errc::slow_mode)
    return with_cause({429, "slow_mode", "the group takes no edit yet"},
                      cause_of_ruling(why));
  if (e == errc::too_large)
    return invalid_request("field payload is too long");
  if ((e >= errc::banned && e <= errc::not_allowed) || e == errc::vetoed)
    return with_cause(
      not_allowed("the user may not send this: " + std::string{to_string(e)}),
      cause_of_ruling(why));
  return message_error_of(e);
}

} // namespace jindou::actors::http
