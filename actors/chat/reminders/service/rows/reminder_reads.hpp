#pragma once

#include "actors/chat/reminders/service/chat_reminder.hpp"
#include "actors/chat/reminders/service/known_replies.hpp"
#include "actors/chat/reminders/service/reminder_body.hpp"
#include "actors/node_api/node_call.hpp"

namespace jindou::actors::reminders {

/// What the check of a chat depends on, besides the store.
struct check_terms {
  std::int64_t now_ms = 0;
  /// The option `push.members-max`.
  std::size_t members_max = 0;
  /// All checks of the service share them.
  known_replies* replies = nullptr;
};

/// Applies the rules of push to the noted messages of a chat, and to its newest
/// ones. It sees every change that any node had acknowledged when `call` began.
waiting<result<unread_chat>> check_chat(node_call& call, chat_reminder x,
                                        check_terms terms);

/// Also finds `unread_chat::reported_urgency`, which a new request depends on.
waiting<result<unread_chat>> check_with_report(node_call& call, chat_reminder x,
                                               check_terms terms);

/// Adds the names of the user, the chats and the senders, and the `extra` of
/// the groups.
waiting<result<void>> add_names(node_call& call, reminder& to);

} // namespace jindou::actors::reminders
