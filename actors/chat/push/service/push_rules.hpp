#pragma once

#include "actors/chat/push/service/push_work.hpp"
#include "messages/chat/push/push_facts.hpp"
#include "messages/pools/views.hpp"

#include <optional>
#include <span>
#include <utility>

/// The rules for who gets which push. Pure.
namespace jindou::actors::device_push {

/// True for a stored message with redDot that is no command and no import, in a
/// channel that appears in chat lists. `flags` are `command::append_flags`.
bool can_cause_push(const channel_key& channel, std::uint16_t flags);

/// The same for a whole message. The system line of a group causes no push.
bool can_cause_push(const channel_key& channel,
                    const command::append_message& x);

/// A message from the log whose receivers are not known yet.
struct arrival {
  /// What each receiver will get a copy of.
  waiting_push push;
  /// The uids that the message mentions.
  std::vector<std::string> mentions = {};
  /// Null for a chat of two users, and for a group that is too large.
  std::shared_ptr<const std::vector<list_member>> members = {};
  bool is_large = false;
  /// If true, `mentions` needs `add_reply_receivers`.
  bool is_group_reply = false;
  bool is_press = false;
  /// It is a press that notifies only the user in `mentions`.
  bool is_quiet = false;
  /// The group has `alert_observers`.
  bool with_observers = false;
  /// Only administrators and the back end can write in the group.
  bool is_read_only = false;
};

push_message push_message_of(const channel_key& channel,
                             const stored_message& x);

/// Returns a message with its mentions, but without a hold and its members.
arrival arrival_of(const channel_key& channel, const stored_message& x,
                   std::uint64_t erasures_before = UINT64_MAX);

/// Removes messages that later ones of the same channel replace for every
/// receiver. So a busy group costs little more than a quiet one.
void thin_out(std::vector<arrival>& all);

/// Returns all members but the sender. In a large group and for a quiet press,
/// it returns only the mentioned uids, which need not be members.
std::vector<std::string_view> receivers_of(const arrival& x);

using skipped_pushes = std::vector<std::pair<waiting_push, skip_cause>>;

struct push_decision {
  skipped_pushes skipped = {};
  /// The index in `chat_push::all` of the message to push now.
  std::optional<std::size_t> chosen = {};
  /// The emoji, if that is a reaction.
  std::string emoji = {};
};

/// Returns why the receiver must not learn anything of the message `x`.
std::optional<skip_cause> objection_to_receiver(const push_message& x,
                                                const push_facts& facts,
                                                const push_facts::item& item);

/// See `waiting_push::marks_from_ms`.
bool has_read(message_seq seq, std::int64_t marks_from_ms,
              const push_facts& facts);

inline bool has_read(const waiting_push& x, const push_facts& facts) {
  return has_read(x.message->seq, x.marks_from_ms, facts);
}

/// Returns why `x` must cause no push, whatever its age is.
std::optional<skip_cause> objection_to_push(const waiting_push& x,
                                            const push_facts& facts,
                                            const push_facts::item& item,
                                            std::int64_t wall_ms);

/// Moves the messages that must cause no push out of `x`. If one of the others
/// is due, it chooses the newest of the most urgent. It prefers any message to
/// a reaction.
/// Shape: `facts.items` follows the order of `x.all`.
push_decision decide(chat_push& x, const push_facts& facts, push_time now);

/// Moves the messages out of `x` that the read position `read_to` covers.
skipped_pushes take_read(chat_push& x, message_seq read_to);

/// Returns the message `chosen`, which now also stands for the older ones. Only
/// the messages that have followed a mention stay in `all`.
waiting_push take_chosen(std::vector<waiting_push>& all, std::size_t chosen);

/// Returns the unmuted chats with unread messages among the newest 100, sorted.
/// The badge is their number.
std::vector<channel_key> counted_among(std::vector<badge_chat> all);

} // namespace jindou::actors::device_push
