#pragma once

#include "actors/pools/channel/channel_options.hpp"
#include "actors/pools/channel/members/channel_lists.hpp"
#include "messages/pools/push.hpp"

#include <atomic>
#include <cstdint>
#include <memory>
#include <string_view>
#include <vector>

namespace jindou::actors {

/// Passes the messages of one channel to the pusher actors, which deliver them
/// to the clients. It combines the messages of one scheduler run into one push.
/// Each receiver is assigned to one pusher (its lane), so that its messages
/// stay in order. Watchers get the same pushes in rounds (`round_queue`).
class fan_out {
public:
  void start(channel_actor::pointer self, channel_services_ptr services,
             std::uint64_t first_lane, lease& of) {
    self_ = self;
    gathering_ = &of.gathering;
    services_ = services.get();
    under_way_->services = std::move(services);
    first_lane_ = first_lane;
  }

  /// Adds messages to the pending push, which the next `flush` sends. If they
  /// do not fit, the pending push is sent first.
  void gather(std::shared_ptr<push_content> content, channel_lists& to);

  /// The properties of a message that decide whether it can join the pending
  /// push.
  struct kind {
    const channel_key& channel;
    std::string_view channel_id;
    bool foreign = false;
    std::size_t bytes = 0;
  };

  /// Returns the batch of messages (the pending push) to which the caller must
  /// add one message. `x` describes that message. If it cannot join the current
  /// batch, this function sends that batch to the pushers and starts a new one.
  push_content& place_for(const kind& x, channel_lists& to);

  /// Sends the pending push. Call it at the end of a scheduler run, and before
  /// the lists in `to` change.
  void flush(channel_lists& to);

  /// Sends the next round to the watchers. If it is not due, or if the previous
  /// one is in flight, this sets a timer instead, which sends `atom::tick`.
  void push_round(channel_lists& to);

  /// Sends the pending push, and then sends `content` as a separate push.
  void push_alone(std::shared_ptr<push_content> content, channel_lists& to);

  /// Pushes `content` to the receivers in `parts` at once.
  void push_to(const std::shared_ptr<const push_content>& content,
               const std::vector<subscriber_set::part>& parts);

  /// Disconnects the receivers of the channel, or the `given` receivers if that
  /// is not null. Call it if a failure may have cost them a push.
  void close_receivers(channel_lists& of, const subscriber_set::part& given);

  /// With `waits`, messages that are still on their way here count as gathered,
  /// so that `settle` waits for them.
  void expect_more(bool waits);

  bool has_gathered() const {
    return gathered_ != nullptr;
  }

  /// True if no push is in flight. Only then may a receiver be assigned to
  /// another pusher without breaking the order of its messages.
  bool quiet() const {
    return under_way_->count.load() == 0;
  }

private:
  /// What the pushes in flight share with this channel. They keep the services
  /// alive through it, so that the cores do not all write one reference count.
  struct in_flight {
    std::atomic<std::int64_t> count{0};
    std::atomic<std::int64_t> round_parts{0};
    channel_services_ptr services;
  };

  bool fits(const kind& x) const;
  void begin_gathering(std::shared_ptr<push_content> content);
  void end_gathering(channel_lists& of);
  void push_gathered(channel_lists& to);
  void push_in_pieces(push_batch all);
  void push_part(push_batch part, std::int64_t places = 1);
  void push_round_part(watcher_round part, std::uint64_t lane);

  const channel_services* services_ = nullptr;
  std::uint64_t first_lane_ = 0;
  std::shared_ptr<push_content> gathered_;
  std::size_t gathered_bytes_ = 0;
  std::atomic<std::uint32_t>* gathering_ = nullptr;
  bool expects_more_ = false;
  std::shared_ptr<in_flight> under_way_ = std::make_shared<in_flight>();
  channel_actor::pointer self_ = nullptr;
  std::int64_t timer_ms_ = 0; // When the last timer for a round ends.
};

} // namespace jindou::actors
