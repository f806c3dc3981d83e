// Keeps the order of one sender's messages on the other nodes of a cluster.
// Some messages reach those nodes through the Raft log, and others through the
// push relay. A relayed message names the stored message before it, and waits
// for it on the receiving node. Log entries cannot name a relayed message, and
// stream events have no sequence number. In these two cases, the later message
// waits on the sender's node.

#include "actors/pools/channel/channel.hpp"

#include <caf/send.hpp>

#include <algorithm>
#include <atomic>

namespace jindou::actors {

/// One wait of a batch for the other nodes. Any thread may end it.
struct order_wait {
  channel_actor waiter;
  std::int64_t deadline_ms = 0;
  std::atomic<bool> over = false;
};

namespace {

/// Starts the wait of `x`, and returns the reply that ends it. Any outcome ends
/// the wait, because a failure must not block the sender.
reply_ptr<void> begin_order_wait(distribution& x, channel_pointer self,
                                 std::int64_t now_ms) {
  x.wait = std::make_shared<order_wait>();
  x.wait->waiter = channel_actor{self};
  x.wait->deadline_ms = now_ms + order_wait_max.count();
  self->delayed_send(x.wait->waiter, order_wait_max, atom::tick::value);
  return make_reply<void>([weak = std::weak_ptr{x.wait}](const result<void>&) {
    if (auto wait = weak.lock()) {
      wait->over = true;
      caf::anon_send(wait->waiter, atom::tick::value);
    }
  });
}

/// One wait covers the earlier messages of all senders.
bool still_waits(distribution& x, recent_senders& covered,
                 std::int64_t now_ms) {
  if (!x.wait->over && now_ms < x.wait->deadline_ms)
    return true;
  x.wait = nullptr;
  covered.clear();
  return false;
}

} // namespace

/// A batch without messages announces a stream event, which the HTTP API
/// proposes after the response.
step channel_state::keep_order(distribution& x) {
  if (!services_->confirm_relayed || x.in_order)
    return step::next();
  auto is_event = x.size == 0;
  x.relayed = x.has_relayed_items();
  x.waits_for_order = ((is_event || (!x.receivers && x.has_stored_items()))
                       && awaits_relayed(x))
                      || (x.relayed && awaits_events(x));
  if (x.waits_for_order)
    return step::retry();
  x.in_order = true;
  if (is_event) {
    event_senders_.add(x.from_uid, services_->steady_ms());
    return step::stop(errc::none);
  }
  if (x.relayed)
    relay_senders_.add(x.from_uid, services_->steady_ms());
  return step::next();
}

/// True until the other nodes have pushed the sender's relayed messages.
bool channel_state::awaits_relayed(distribution& x) {
  if (!relay_senders_.contains(x.from_uid))
    return false;
  // Such a batch is relayed only after the stored messages before it.
  if (std::ranges::any_of(in_flight_, [](auto& one) { return one->relayed; }))
    return true;
  auto now = services_->steady_ms();
  if (!x.wait) {
    relay_senders_.expire(now);
    if (!relay_senders_.contains(x.from_uid))
      return false;
    services_->confirm_relayed(follower_.key(),
                               begin_order_wait(x, self_, now));
  }
  return still_waits(x, relay_senders_, now);
}

/// True until the other nodes have applied the sender's stream events.
bool channel_state::awaits_events(distribution& x) {
  if (!event_senders_.contains(x.from_uid))
    return false;
  auto now = services_->steady_ms();
  if (!x.wait) {
    event_senders_.expire(now);
    if (!event_senders_.contains(x.from_uid))
      return false;
    auto visible = std::make_shared<barrier>();
    visible->groups = {services_->slots->group_of_hash(follower_.hash())};
    visible->in_force = true;
    visible->answer = begin_order_wait(x, self_, now);
    services_->slots->barrier(std::move(visible));
  }
  return still_waits(x, event_senders_, now);
}

} // namespace jindou::actors
