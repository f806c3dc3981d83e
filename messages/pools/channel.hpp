#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"
#include "messages/basics/rejection_cause.hpp"
#include "messages/basics/reply.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/log/entries/store.hpp"
#include "messages/pools/delivery.hpp"
#include "messages/pools/event.hpp"
#include "messages/pools/history.hpp"
#include "messages/pools/session.hpp"
#include "messages/pools/views.hpp"
#include "messages/raft/write_deadline.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <variant>
#include <vector>

/// What a CHANNEL accepts: batches of submits, orders that change its record
/// or lists, requests for its history, subscriptions of single sessions, and
/// what others have written to it.
namespace jindou {

struct push_content;

namespace moderation {
struct payload_reading;
} // namespace moderation

/// One message on its way into a channel, and what became of it. Texts are
/// views into the blocks of its batch.
struct submit_item {
  wire::header_flags flags;
  std::uint8_t setting = 0;
  /// True if `sent_checksum` is set. See `command::append_flags::replaced`.
  bool replaced = false;
  /// The reason code that the veto has chosen for its rejection, or 0.
  std::uint8_t veto_reason = 0;
  std::uint32_t client_seq = 0;
  std::uint32_t expire = 0;
  std::string_view client_msg_no;
  std::string_view topic;
  std::string_view stream_no;
  /// Plain bytes, decrypted.
  std::string_view payload;
  /// See `command::append_message::sent_checksum`.
  std::uint64_t sent_checksum = 0;
  /// What the user actor has parsed of `payload`, or null.
  std::shared_ptr<const moderation::payload_reading> reading = {};
  /// Identifies the message in the traces, together with its connection.
  std::uint32_t trace_no = 0;

  // -- the answer
  // --------------------------------------------------------------
  errc verdict = errc::none;
  rejection_cause cause = rejection_cause::none;
  judged_press press = {};
  /// For `errc::forbidden_word`, the line of the word list that has matched.
  std::uint32_t word_line = 0;
  /// For `errc::slow_mode`, the time until the sender may try again.
  std::uint32_t wait_ms = 0;
  /// The sender gets a success, but nobody gets the message.
  bool is_dropped = false;
  /// Given even to refused messages.
  jindou::message_id message_id = 0;
  /// 0 for refused messages and for noPersist.
  message_seq seq = 0;
};

/// Messages of one sender for one channel, in the order of the sender.
struct submit_batch {
  /// The stored id.
  channel_key channel;
  /// The id as the sender gave it; RECV shows this one.
  std::string channel_id;
  /// The shell reads it from another thread while the batch is in a queue.
  std::string from_uid;
  /// Null when the messages came over HTTP.
  session_ptr from;
  /// Skips the permission of senders and the duplicate check (HTTP).
  bool system_device = false;
  /// With `system_device`, keeps the duplicate check.
  bool once = false;
  /// See `command::append_flags::keeps_unread`.
  bool keeps_unread = false;
  /// `distribute`, or `store` for an append without fan-out.
  event_type event = event_type::distribute;
  /// Receivers instead of the subscribers, if not null.
  std::shared_ptr<const std::vector<std::string>> receivers;
  /// What the views point into.
  shared_bytes frames;
  shared_bytes plain;
  std::vector<submit_item> items;
  /// Part of the answer: `applied_batch::committed_us`.
  std::int64_t committed_us = 0;
  /// If true, the channel only counts the batch toward its rate limit, as for a
  /// client. It stores and pushes nothing. Edits pay this way.
  bool charge_only = false;
  /// If true, the channel only says whether the sender may write to it. Only a
  /// node with `webhook.before-send-addr` knows such a batch.
  bool check_only = false;
  write_deadline deadline = no_write_deadline;
};

/// Commands that change the channel's record or lists, proposed in this order
/// as one step. Answered with what apply said of each.
struct channel_order {
  channel_key channel;
  /// One of channel_create ... subscriber_remove.
  event_type event = event_type::channel_update;
  command::sequence commands;
  reply_ptr<std::vector<command::applied>> answer;
  /// Applies to `commands`, and not to the conversations that follow from them.
  write_deadline deadline = no_write_deadline;
};

/// Asks for history (event Sync).
struct history_request {
  history_range range;
  reply_ptr<history> answer;
  /// What has been found already, when the rest of a page is asked for.
  history so_far = {};
};

/// One session asks to get the messages of a channel, or to get them no longer
/// (events Sub and Unsub). Ends with the session: its USER says so.
struct subscription {
  /// The stored id.
  channel_key channel;
  std::string uid;
  connection_id session = 0;
  /// False ends it.
  bool wanted = true;
  /// The session with that id. It can be null unless `wanted` is true.
  session_ptr connection = {};
  /// False if the session has as many subscriptions as it may have.
  bool has_room = true;

  // -- the answer
  // --------------------------------------------------------------
  errc verdict = errc::none;
  /// Says whether the channel pushes to this very session from now on.
  bool kept = false;
  /// The rest of the user's pause in slow mode.
  std::uint32_t wait_ms = 0;
};

/// Entries of one channel that the applier has carried out, in the order of the
/// log. Those of a proposal of this very CHANNEL are left out if they stood
/// together: its `applied_batch` comes in their place and says the same.
struct channel_news {
  channel_key channel;
  /// Shape: one result for each entry.
  std::vector<apply_item> entries;
  std::vector<command::applied> results;
  /// They change the record or the lists; else they are for receivers.
  bool changes = false;
  /// Somebody at this node may be a receiver, and it is no old news.
  bool pushed = false;
  /// The CHANNEL's own proposal that they are a part of, and the place of the
  /// first in it. 0: somebody else's.
  std::uint64_t request = 0;
  std::size_t first = 0;
  /// For a CHANNEL that lacks them: the lists at this point of the log, and the
  /// version of their slot.
  std::shared_ptr<const channel_view> lists;
  std::uint64_t version = 0;
  /// The applier waits while too many of these are about.
  std::shared_ptr<const void> credit;
  /// All cached rows of the channel, after a change of them. Such a
  /// notification has no entries.
  std::shared_ptr<const keyed::channel_rows> rows = {};
};

/// Messages that the log does not bring to their receivers at other nodes: they
/// are not stored, or have receivers of their own.
struct remote_push {
  channel_key channel;
  std::shared_ptr<push_content> content;
  /// Instead of the subscribers, if not null.
  std::shared_ptr<const std::vector<std::string>> receivers;
  /// They were sent behind this message, and do not overtake it.
  message_seq after = 0;
};

using channel_batch = std::variant<submit_batch, channel_order, history_request,
                                   subscription, channel_news, remote_push>;

/// Names the channel that is to work off `x`.
inline const channel_key& channel_of(const channel_batch& x) {
  if (auto* range = std::get_if<history_request>(&x))
    return range->range.channel;
  if (auto* submit = std::get_if<submit_batch>(&x))
    return submit->channel;
  if (auto* order = std::get_if<channel_order>(&x))
    return order->channel;
  if (auto* news = std::get_if<channel_news>(&x))
    return news->channel;
  if (auto* push = std::get_if<remote_push>(&x))
    return push->channel;
  return std::get<subscription>(x).channel;
}

/// Names what the shell shows of a batch that waits.
inline event_type event_of(const channel_batch& x) {
  if (auto* submit = std::get_if<submit_batch>(&x))
    return submit->event;
  if (auto* order = std::get_if<channel_order>(&x))
    return order->event;
  if (auto* what = std::get_if<subscription>(&x))
    return what->wanted ? event_type::sub : event_type::unsub;
  return std::holds_alternative<history_request>(x) ? event_type::sync
                                                    : event_type::distribute;
}

/// Returns the sender that the shell shows for a batch that waits, or null.
inline const std::string* queued_sender_of(const channel_batch& x) {
  const auto* submit = std::get_if<submit_batch>(&x);
  return submit == nullptr ? nullptr : &submit->from_uid;
}

using channel_delivery = delivery<channel_batch>;
using channel_delivery_ptr = delivery_ptr<channel_batch>;

/// Tells a USER what became of a subscription; the client knows already.
struct subscribed {
  subscription what;
  /// The channel has said it; otherwise nobody has looked at it.
  bool decided = false;
};

} // namespace jindou
