#include "actors/chat/reactions/api/feedback_calls.hpp"

#include "actors/chat/history/api/visible_history.hpp"
#include "actors/http/api/request_fields.hpp"

namespace jindou::actors::http {

waiting<result<stored_message, api_error>>
find_feedback_target(http_call& call, feedback_target wanted,
                     std::string for_uid) {
  if (is_foreign_chat(wanted.channel))
    co_return not_accessible();
  // For a user, the rule of the route has checked this.
  const auto acts_for_user = call.caller.is_manager() && !for_uid.empty();
  if (acts_for_user)
    if (auto access = co_await need_watch_access(call, for_uid, wanted.channel);
        !access)
      co_return message_error_of(access.error());
  const message_query query{.channel = wanted.channel, .ids = {wanted.id}};
  auto found = co_await find_visible(call, query);
  if (!found || found->empty())
    co_return message_error_of(found ? errc::not_found : found.error());
  if (acts_for_user)
    call.attempt(policy::action::react, for_uid, wanted.channel);
  co_return std::move(found->front());
}

} // namespace jindou::actors::http
