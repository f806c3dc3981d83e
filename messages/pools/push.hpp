#pragma once

#include "messages/basics/ids.hpp"
#include "messages/pools/delivery.hpp"
#include "messages/pools/event.hpp"
#include "messages/pools/session.hpp"
#include "messages/pools/views.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// What a PUSHER accepts.
namespace jindou {

/// One message to be pushed. Texts are views into `stored.record`.
struct push_item {
  stored_message stored;
  /// The connection that sent it gets no RECV. 0 = none.
  connection_id origin = 0;
  /// Not in the record: it is passed on but not stored.
  std::string stream_no = {};
  /// Null unless it is a stored command.
  read_mark_ptr mark = {};
  /// For a quiet press, the `sender_digest` of the only user for whom it is
  /// unread. Otherwise 0.
  std::uint64_t card_sender = 0;
  judged_press press = {};
  /// The sender's name. Only the messages of a crowd have it.
  std::string from_name = {};
  /// Only the messages of a public group have it.
  keyed::member_role from_role = keyed::member_role::member;
  /// When the message expires, or 0 if the node keeps it.
  /// Units: ms since 1970.
  std::uint64_t expires_at = 0;
};

/// What a pusher needs to write a stream event in the form of WuKongIM v3.
struct stream_event_parts {
  /// The place of a value in `pushed_event::json`.
  struct place {
    std::size_t begin = 0;
    std::size_t end = 0;
  };

  place channel_id = {};
  /// It follows `channel_id`.
  place message_id = {};
  /// The time of the log entry. Units: ms since 1970.
  std::int64_t time = 0;
};

/// The fields of an EVENT.
struct pushed_event {
  std::string id;
  std::string type;
  std::int64_t timestamp = 0;
  std::string json;
  /// If true, only sessions that have asked for message updates get it.
  bool needs_opt_in = false;
  /// Only a stream event has them.
  std::optional<stream_event_parts> parts = {};
};

/// Messages of one channel in their order, shared by all parts of a fan-out.
struct push_content {
  /// The stored id.
  channel_key channel;
  /// The id as the sender gave it.
  std::string channel_id;
  std::vector<push_item> items;
  /// Sent at another node, which counts who is off line.
  bool foreign = false;
  /// In place of `items`, if not null.
  std::shared_ptr<const pushed_event> event = {};
  /// A notice is pushed alone, and not to sessions that only listen by SUB.
  bool is_notice = false;
  /// The receivers get it one after the other, within this time. Later pushes
  /// can overtake it.
  std::chrono::milliseconds spread{0};
  /// In a round, only the watchers with `is_ended` get it, as their last push.
  bool ends_watching = false;
};

/// Returns an EVENT for the sessions that have asked for message updates.
inline std::shared_ptr<push_content>
opt_in_push(channel_key channel, std::string_view type, std::string json) {
  auto res = std::make_shared<push_content>();
  res->channel = std::move(channel);
  res->foreign = true; // Nobody counts as offline for it.
  res->event = std::make_shared<const pushed_event>(
    pushed_event{{}, std::string{type}, 0, std::move(json), true});
  return res;
}

/// Most receivers of a notice make a call when they get it. If a large group
/// did that at the same moment, its calls would delay everybody's messages. So
/// each receiver gets a millisecond, and all together at most a second.
constexpr std::chrono::milliseconds notice_spread(std::size_t receivers) {
  constexpr std::size_t at_once_max = 16;
  constexpr std::size_t spread_ms_max = 1'000;
  return std::chrono::milliseconds{
    receivers <= at_once_max ? 0 : std::min(receivers, spread_ms_max)};
}

/// A session that watches a chat.
struct watcher {
  static constexpr auto for_ever = std::numeric_limits<std::uint64_t>::max();

  session_ptr to;
  std::shared_ptr<const session_identity> who;
  /// It gets the pushes with the numbers from `from` to before `until`.
  std::uint64_t from = 0;
  std::uint64_t until = for_ever;
  /// True if the last of them says that the user may no longer watch.
  bool is_ended = false;

  /// True if it gets `x`, which is the push with that `number`.
  bool gets(const push_content& x, std::uint64_t number) const {
    return x.ends_watching ? is_ended && number + 1 == until
                           : from <= number && number < until;
  }
};
using watcher_list = std::shared_ptr<const std::vector<watcher>>;

/// The pushes of one chat that its watchers get with one write.
struct watcher_round {
  std::vector<std::shared_ptr<const push_content>> contents;
  /// The number of the first of `contents`.
  std::uint64_t first = 0;
  /// About the bytes of `contents` in a connection.
  std::size_t weight = 0;
  /// The pushes before this round were dropped.
  bool follows_skip = false;
  watcher_list watchers;
};

/// Messages for one part of the receivers (events PushOnline, PushBatch and
/// PushOffline).
struct push_batch {
  std::shared_ptr<const push_content> content;
  std::shared_ptr<const std::vector<std::string>> receivers;
  /// If this is set, `content` and `receivers` are null.
  std::shared_ptr<const watcher_round> round;
  /// Everything of one lane stays in order: hash(channel) + part.
  std::uint64_t lane = 0;
  /// Only this connection of the receivers, unless it is 0.
  connection_id only = 0;
};

/// Names what the shell shows of a part that waits. Messages of a chat of two
/// are pushed on their own.
inline event_type event_of(const push_batch& x) {
  return x.round || (x.receivers && x.receivers->size() > 2)
           ? event_type::push_batch
           : event_type::push_online;
}

using push_delivery = delivery<push_batch>;
using push_delivery_ptr = delivery_ptr<push_batch>;

} // namespace jindou
