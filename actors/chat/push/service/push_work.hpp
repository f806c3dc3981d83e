#pragma once

#include "messages/basics/ids.hpp"
#include "messages/chat/conversations/alert_tables.hpp"
#include "messages/chat/push/push_tables.hpp"
#include "messages/policy/read_rule.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

/// Decides which devices get a push notification, and when.
namespace jindou::actors::device_push {

/// No push starts for an older message.
constexpr std::int64_t push_age_ms_max = 3'600'000;

/// Why a push was not tried.
enum class skip_cause : std::uint8_t {
  no_device,
  read,
  recalled,
  expired,
  too_old,
  not_member,
  banned,
  erased,
  blocked,
  muted,
  resting,
  overflow,
  unavailable,
  large_group,
  observer,
};

/// The names in the metrics and the shell, in the order of `skip_cause`.
constexpr std::array<std::string_view, 15> skip_cause_names{
  "no_device",  "read",     "recalled",    "expired",     "too_old",
  "not_member", "banned",   "erased",      "blocked",     "muted",
  "resting",    "overflow", "unavailable", "large_group", "observer"};

/// True for a chat of two users, and for that of a visitor with a team.
inline bool is_direct_chat(const channel_key& x) {
  return has_two_ends(x) || !visitor_in(x.type, x.id).empty();
}

/// A stored message, or a reaction to one. It has no text, because each attempt
/// reads the current one.
struct push_message {
  channel_key channel;
  message_seq seq = 0;
  message_id id = 0;
  /// The sender, or the user who has reacted.
  std::string from_uid = {};
  /// For a streamed message, the end of its wait, and for an announced one the
  /// time of the announcement. Units: ms since 1970.
  std::int64_t sent_ms = 0;
  std::int64_t expires_ms = INT64_MAX;
  bool is_reaction = false;
  bool mentions_all = false;
  /// The `client_msg_no` of a streamed message, and "" for any other.
  std::string streamed_as = {};
  bool is_from_back_end = false;
  keyed::announced_by announced = keyed::announced_by::nothing;
  /// See `history_event::erasures_before`.
  std::uint64_t erasures_before = UINT64_MAX;

  bool is_announced() const {
    return announced != keyed::announced_by::nothing;
  }
};

/// While it lives, a new leader reads its message again.
struct log_hold;

/// A message that waits for its push to one user.
struct waiting_push {
  std::shared_ptr<const push_message> message;
  /// It is null for a reaction, and after the first attempt.
  std::shared_ptr<const log_hold> hold = {};
  /// The earliest time of the push, on the steady clock.
  std::int64_t due_ms = 0;
  /// This push replaces those of the messages from this one on.
  message_seq first_seq = 0;
  /// The message mentions the receiver by uid, or replies to the receiver.
  bool mentioned = false;
  /// An earlier read mark has seen only the start of a stream, and does not
  /// count. Units: ms since 1970.
  std::int64_t marks_from_ms = 0;

  /// 2 for a mention of the receiver, 1 for a mention of all, or else 0.
  int urgency() const {
    if (mentioned)
      return 2;
    return message->mentions_all ? 1 : 0;
  }

  /// True if a read position alone shows that the push is needless. A reader
  /// may have seen only the start of a stream, and an announcement makes a read
  /// chat unread.
  bool is_covered_by(message_seq read_to) const {
    return message->seq <= read_to && !message->is_reaction
           && !message->is_announced() && marks_from_ms == 0;
  }

  /// A device shows the mentions of a chat apart from its other messages.
  bool is_mention() const {
    return urgency() > 0;
  }

  /// Direct messages and mentions go first. A mention of all does not, because
  /// it is as much work as any message to its group.
  bool goes_first() const {
    return mentioned
           || (!message->is_reaction && is_direct_chat(message->channel));
  }
};

/// The users whose pushes are in a running check. Their further pushes wait, so
/// that the pushes of a user keep their order.
using busy_users = std::unordered_set<std::string>;

/// Chooses between the pushes that go first and the others. While both kinds
/// wait, the others get every fourth turn, so that they never starve.
class push_turns {
public:
  /// True if the next push is one of those that go first.
  bool next_is_first(bool first_waits, bool other_waits) {
    return first_waits && (!other_waits || ++contested_ % 4 != 0);
  }

private:
  unsigned contested_ = 0;
};

/// The server that gets a push. Each has its own queue and its own limit.
struct push_destination {
  push_provider provider = push_provider::webpush;
  /// The origin of a Web Push endpoint, "sandbox" for that of APNs, or "".
  std::string host = {};

  friend auto operator<=>(const push_destination&, const push_destination&)
    = default;
};

/// What a device has made of the last push of a chat.
struct shown_state {
  /// The `digest_of` the preview that it shows, or 0 without one.
  std::uint64_t preview = 0;
  /// When the push was sent. Units: ms since 1970.
  std::int64_t since_ms = 0;
  /// Its badge counts the chat.
  bool counted = false;
};

/// What a push will change on a device that accepts it.
struct push_effect {
  std::uint64_t preview = 0;
  /// The chats that its badge counts, sorted. Null if it sets no badge.
  std::shared_ptr<const std::vector<channel_key>> counted = {};
};

/// Units: `steady_ms` is on the clock of `due_ms`, `wall_ms` is since 1970.
struct push_time {
  std::int64_t steady_ms = 0;
  std::int64_t wall_ms = 0;
};

/// The messages of one chat, of which a user gets at most one as a push.
struct chat_push {
  std::string uid;
  channel_key channel;
  /// The oldest is first.
  std::vector<waiting_push> all = {};
  /// The id of the only registration that gets the push. Empty means all.
  std::string device = {};
  push_provider provider = push_provider::webpush;
  /// The number of earlier attempts.
  unsigned retries = 0;
  /// The last attempt has asked for new credentials.
  bool after_renewal = false;
  /// How often the store has failed to give the facts.
  unsigned failed_reads = 0;
  /// It is set for an *update*, which corrects an earlier push and never rings.
  /// `all` then has the message of that push.
  std::optional<shown_state> shown = {};
  /// See `push_destination`.
  std::string host = {};
  /// When the last push of the chat was chosen. Units: ms since 1970.
  std::int64_t rung_ms = 0;

  bool goes_first() const {
    return !shown && std::ranges::any_of(all, &waiting_push::goes_first);
  }

  /// True if it has waited in `retry_queue`.
  bool is_retry() const {
    return !device.empty() && !shown;
  }

  push_destination destination() const {
    return {provider, host};
  }
};

/// Returns an upper limit for the memory that `x` takes in a queue. It counts a
/// message in full for each of its receivers.
inline std::size_t queued_bytes_of(const chat_push& x) {
  auto res = 512 + (2 * (x.uid.size() + x.channel.id.size() + x.host.size()));
  for (const auto& one : x.all)
    res += 360 + x.channel.id.size() + one.message->from_uid.size()
           + one.message->streamed_as.size();
  return res;
}

} // namespace jindou::actors::device_push
