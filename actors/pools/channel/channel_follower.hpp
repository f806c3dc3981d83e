#pragma once

#include "actors/pools/channel/channel_options.hpp"
#include "actors/pools/channel/delivery/fan_out.hpp"
#include "actors/pools/channel/delivery/sender_names.hpp"
#include "actors/pools/channel/members/channel_lists.hpp"
#include "actors/pools/channel/view_reader.hpp"
#include "actors/pools/waiting_line.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <span>

namespace jindou::actors {

/// The part of a channel actor that follows the applied log, whichever node
/// wrote the entries. It keeps the channel's lists and last sequence number as
/// applied on this node. It pushes messages to the sessions of this node in log
/// order.
class channel_follower {
public:
  /// Returns the client connection that sent a message, so that the message is
  /// not pushed back to it. `place` is the index of the message in the Raft
  /// proposal that this channel actor made.
  using origin_fun = std::function<connection_id(std::size_t place)>;

  void start(channel_actor::pointer self, const channel_services_ptr& services,
             channel_key key, lease& of);

  /// Updates the cached member lists and last sequence number with the result
  /// of a read that `reader` started.
  void take(const channel_fetched& x);

  /// Handles a change notification: updates the lists or pushes the new
  /// messages and events. A change without entries means that a snapshot has
  /// replaced the replica.
  void take(const channel_news& x, const origin_fun& origin_of);

  /// Updates the cached last sequence number from the results of applied
  /// messages. It also learns the channel number, which identifies the channel
  /// in log records.
  void count(std::span<const command::applied> results);

  /// Updates the cached lists with commands that the applier has applied.
  void edit(std::span<const command::any> commands,
            std::span<const command::applied> results);

  /// Pushes `content` to `receivers` at once. If `receivers` is null, the
  /// content goes to the channel's receivers with the next `flush`.
  void push(std::shared_ptr<push_content> content,
            const subscriber_set::part& receivers);

  /// Forwards the messages that other nodes and webhooks cannot deliver from
  /// the Raft log. These are messages that are not stored (noPersist) and
  /// messages with explicit `receivers`.
  void pass_on(const push_content& content,
               const subscriber_set::part& receivers);

  /// Queues messages that another node has forwarded (a `remote_push`). They
  /// wait until the member lists are loaded and this node has applied the
  /// stored message that was sent before them. A push without content is only
  /// answered, after the pushes before it.
  void hold(channel_delivery_ptr x);

  /// Drops the messages from other nodes that `hold` queued before the time
  /// `limit_ms` and that are still waiting.
  void drop_late(std::int64_t limit_ms);

  /// Pushes all messages that are ready. Call it at the end of a scheduler run.
  void flush();

  /// These two functions make sure that the member lists or the last sequence
  /// number are loaded. They return `step::next` if the data is available.
  /// Otherwise they start a read and return `retry`, or `stop` if the read has
  /// failed.
  step need_lists(std::int64_t arrived_ns) {
    return reader.need_lists(lists.key, arrived_ns);
  }
  step need_last_seq(std::int64_t arrived_ns) {
    return knows_last_seq_ ? step::next()
                           : reader.ask_last_seq(key_, arrived_ns);
  }

  const channel_key& key() const {
    return key_;
  }

  std::uint64_t hash() const {
    return hash_;
  }

  /// True if the channel has member lists of its own. A command channel has
  /// none. It carries the command messages of a base channel and uses that
  /// channel's lists.
  bool owns_lists() const {
    return owns_lists_;
  }

  std::uint32_t chan_no() const {
    return chan_no_;
  }

  message_seq last_seq() const {
    return last_seq_;
  }

  sender_names names;
  view_reader reader;
  channel_lists lists;
  fan_out pushes;

private:
  struct held_push {
    channel_delivery_ptr x;
    std::int64_t since_ms = 0;
  };

  void forget_state();
  void assign(const channel_view& x);
  void edit_by(const channel_news& x);
  void push_entries(const channel_news& x, const origin_fun& origin_of);
  void push_revisions(const channel_news& x);
  void complete(push_item& to) const;
  void announce_watchers();
  step turn_of(const channel_delivery& x);
  void release_held();

  const channel_services* services_ = nullptr;
  channel_key key_;
  std::uint64_t hash_ = 0;
  bool owns_lists_ = true;
  bool knows_last_seq_ = false;
  std::uint32_t chan_no_ = 0;
  message_seq last_seq_ = 0;
  waiting_line<held_push> held_;
};

} // namespace jindou::actors
