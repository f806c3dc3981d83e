#include "actors/chat/reactions/api/feedback_calls.hpp"

#include "actors/chat/history/api/visible_history.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/basics/try.hpp"

namespace jindou::actors::http {

waiting<result<stored_message, api_error>>
find_feedback_target(http_call& call, feedback_target wanted,
                     std::string for_uid) {
  if (is_foreign_chat(wanted.channel))
    co_return not_accessible();
  // For a user, the rule of the route has checked this.
  const auto acts_for_user = call.caller.is_manager() && !for_uid.empty();
  if (acts_for_user)
    CO_TRY(co_await need_watch_access(call, for_uid, wanted.channel));
  const message_query query{.channel = wanted.channel, .ids = {wanted.id}};
  CO_TRY(found, co_await find_visible(call, query));
  if (found.empty())
    co_return message_error_of(errc::not_found);
  if (acts_for_user)
    call.attempt(policy::action::react, for_uid, wanted.channel);
  co_return std::move(found.front());
}

} // namespace jindou::actors::http
