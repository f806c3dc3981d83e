#pragma once

#include "messages/chat/conversations/fetch_listed_chats.hpp"
#include "messages/pools/views.hpp"

#include <cstdint>

/// Decides whether a chat needs a user's attention: for its row, the filters,
/// the total, the tabs, the badge, pushes, reminders and notices. Pure.
namespace jindou::policy {

/// What is known about a chat besides the user's conversation. The members
/// from `muted` on can only lower the attention. So a caller reads them only if
/// the chat needs attention without them.
struct attention_facts {
  bool may_read = true;
  bool observer = false;
  bool alerts_observers = false;
  /// The newest message that can be read, or 0.
  message_seq newest = 0;
  /// The last message that ends the archiving. A deleted one does so too.
  message_seq last_seq = 0;
  /// Retention has hidden the messages up to this one.
  message_seq hidden_to = 0;
  bool muted = false;
  /// The user's last message without `keeps_unread`.
  message_seq answered_to = 0;
  /// So many messages after `attention::read_to` have expired.
  message_seq expired = 0;
  /// So many others count as read: system lines, quiet presses and own ones.
  message_seq quiet = 0;
  /// The imported messages up to this one count as read.
  message_seq imported_to = 0;
};

/// Why a chat is not alerting. The first cause that applies counts.
enum class no_alert : std::uint8_t {
  none,
  not_reader,
  observer,
  deleted,
  archived,
  muted,
  read,
};

struct attention {
  no_alert why = no_alert::none;
  /// The user may read the chat, and has not deleted it.
  bool is_listed = false;
  bool is_archived = false;
  /// The user has marked it as unread, and has not read or answered since.
  bool is_marked = false;
  /// The user has read, deleted or answered the messages up to this one.
  message_seq read_to = 0;
  message_seq unread = 0;

  bool is_unread() const {
    return is_listed && (unread != 0 || is_marked);
  }

  /// True if the chat counts in the total, the badge and the number of a tab.
  bool is_alerting() const {
    return why == no_alert::none;
  }

  /// True if the user gets counts, pushes and reminders for new messages.
  bool gets_alerts() const {
    return why != no_alert::not_reader && why != no_alert::observer;
  }
};

attention attention_of(const conversation_view& chat,
                       const attention_facts& facts);

/// Hides the messages up to `joined_after`, but leaves the chat in the list.
void hide_up_to_join(conversation_view& chat, message_seq joined_after);

/// Returns a ticket and its notes as one chat.
listed_chat with_notes(listed_chat ticket, const listed_chat& notes);

} // namespace jindou::policy
