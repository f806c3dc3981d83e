#include "actors/pools/channel/delivery/push_relay.hpp"

#include "actors/pools/channel/delivery/push_codec.hpp"
#include "actors/pools/channel/intake/sender_order.hpp"
#include "actors/pools/channel/members/channel_lists.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/little_endian.hpp"
#include "messages/limits.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

namespace {

/// The record types of this service. The values are part of the protocol
/// between nodes.
constexpr std::uint8_t push_record_kind = 1;
constexpr std::uint8_t confirm_request_kind = 2;
constexpr std::uint8_t confirmation_kind = 3;
constexpr std::uint8_t watcher_counts_kind = 4;

peer::batch push_batch_of(node_id node, std::uint64_t epoch, peer::record x) {
  return {node, epoch, peer::service::push, {std::move(x)}};
}

/// True if the receivers of `x` can fetch a part of it from the store.
bool can_be_synced(const remote_push& x) {
  return x.receivers && std::ranges::any_of(x.content->items, [](auto& item) {
           return item.stored.seq != 0;
         });
}

void disconnect_all(const auto& disconnect, node_id node,
                    std::span<const std::string> uids) {
  for (auto& uid : uids)
    disconnect(node, uid);
}

void count_dropped_push(metrics& stats) {
  stats.add(counter::remote_pushes_dropped);
  stats.add(counter::deliveries_lost);
}

} // namespace

push_relay::push_relay(push_relay_options options)
    : options_(std::move(options)) {
  // nop
}

/// The presence service has seen the new link first, so it knows the sessions
/// of the node again.
void push_relay::on_link(const peer::link_state& x) {
  for (auto& lost : update_link(x))
    disconnect_all(options_.disconnect, x.node, *lost.receivers);
}

/// If a broken link is up again, returns the pushes that it may have lost.
std::vector<push_relay::stored_push>
push_relay::update_link(const peer::link_state& x) {
  auto now = options_.steady_ms();
  std::lock_guard guard{mx_};
  auto old = links_.find(x.node);
  if (old != links_.end() && (!x.up || old->second.epoch != x.epoch)) {
    links_.erase(old);
    down_since_ms_[x.node] = now;
  }
  if (!x.up)
    return {};
  auto& to = links_[x.node];
  to.epoch = x.epoch;
  to.open = x.open[static_cast<std::size_t>(peer::lane::request)];
  auto down = down_since_ms_.extract(x.node);
  if (!down)
    return {};
  return {std::ranges::lower_bound(sent_, down.mapped() - in_transit_ms, {},
                                   &stored_push::sent_ms),
          sent_.end()};
}

void push_relay::remember(const remote_push& x) {
  const std::lock_guard guard{mx_};
  auto now = options_.steady_ms();
  while (!sent_.empty()
         && (sent_uids_ > sent_uids_max
             || sent_.front().sent_ms < now - sent_memory_ms)) {
    sent_uids_ -= 1 + sent_.front().receivers->size();
    sent_.pop_front();
  }
  sent_.push_back({now, x.receivers});
  sent_uids_ += 1 + x.receivers->size();
}

void push_relay::link::pause_if_late(std::int64_t now_ms) {
  if (requests.empty()
      || now_ms - requests.begin()->second.asked_ms < order_wait_max.count())
    return;
  paused_until_ms = requests.begin()->second.asked_ms + slow_node_pause_ms;
  requests.clear();
}

/// The request uses the lane of the pushes, so it cannot overtake them.
void push_relay::confirm(const channel_key& channel,
                         const reply_ptr<void>& done) {
  auto nodes = nodes_for(channel);
  auto now = options_.steady_ms();
  std::vector<peer::batch> out;
  std::unique_lock guard{mx_};
  auto id = ++last_request_;
  const shared_bytes body{encode_confirm_request({id, channel})};
  for (auto& [node, to] : links_) {
    to.pause_if_late(now);
    if (!to.open || now < to.paused_until_ms
        || std::ranges::find(nodes, node) == nodes.end())
      continue;
    to.requests[id] = {now, done};
    out.push_back(push_batch_of(
      node, to.epoch, {confirm_request_kind, peer::lane::request, body}));
  }
  guard.unlock();
  if (!out.empty())
    options_.send(std::move(out));
}

/// Passes a push without content through the queue of the channel actor.
void push_relay::on_confirm_request(const peer::batch& from,
                                    byte_span body) const {
  auto x = decode_confirm_request(body);
  if (!x)
    return;
  byte_vector id;
  append_le(id, x->id);
  auto reply = push_batch_of(
    from.node, from.epoch,
    {confirmation_kind, peer::lane::control, shared_bytes{std::move(id)}});
  auto ended = [send = options_.send, reply = std::move(reply)](
                 channel_batch&, errc) { send({reply}); };
  remote_push marker;
  marker.channel = std::move(x->channel);
  options_.deliver(std::make_shared<channel_delivery>(
    channel_batch{std::move(marker)}, 1, std::move(ended)));
}

void push_relay::on_confirmation(const peer::batch& from, byte_span body) {
  le_reader in{body};
  auto id = in.number<std::uint64_t>();
  std::lock_guard guard{mx_};
  auto i = links_.find(from.node);
  if (!in.done() || i == links_.end())
    return;
  i->second.pause_if_late(options_.steady_ms());
  i->second.requests.erase(id);
}

void push_relay::send(const remote_push& x) {
  if (x.receivers)
    return send_to_receivers(x);
  auto nodes = nodes_for(x.channel);
  if (nodes.empty())
    return;
  shared_bytes body{encode_push(*x.content, x.after, {})};
  for (auto node : nodes)
    send_to(node, body);
}

std::vector<node_id> push_relay::nodes_for(const channel_key& x) {
  std::vector<node_id> res;
  if (!has_two_ends(x)) {
    std::lock_guard guard{mx_};
    res.reserve(links_.size());
    for (auto& one : links_)
      res.push_back(one.first);
  } else if (auto ends = split_channel_id(without_command_suffix(x.id))) {
    res = options_.nodes_of(ends->first);
    for (auto node : options_.nodes_of(ends->second))
      if (std::ranges::find(res, node) == res.end())
        res.push_back(node);
  }
  return res;
}

/// Sends each node its share of the explicit receivers. A long list is sent in
/// pieces. Duplicate uids are removed first, so that a uid cannot appear in two
/// pieces.
void push_relay::send_to_receivers(const remote_push& x) {
  auto stored = can_be_synced(x);
  if (stored)
    remember(x);
  std::map<node_id, std::vector<std::string>> by_node;
  for (auto& uid : *x.receivers)
    for (auto node : options_.nodes_of(uid))
      by_node[node].push_back(uid);
  for (auto& [node, uids] : by_node) {
    std::sort(uids.begin(), uids.end());
    uids.erase(std::unique(uids.begin(), uids.end()), uids.end());
    for (std::span<const std::string> left{uids}; !left.empty();) {
      std::size_t n = 0;
      for (std::size_t bytes = 0;
           n < left.size() && bytes < limits::push_bytes_max; ++n)
        bytes += sizeof(std::uint32_t) + left[n].size();
      shared_bytes body{encode_push(*x.content, x.after, left.first(n))};
      if (!send_to(node, std::move(body)) && stored)
        disconnect_all(options_.disconnect, node, left.first(n));
      left = left.subspan(n);
    }
  }
}

/// Returns false if the push was dropped.
bool push_relay::send_to(node_id node, shared_bytes body) {
  std::unique_lock guard{mx_};
  auto i = links_.find(node);
  if (i == links_.end() || !i->second.open) {
    count_dropped_push(*options_.stats);
    return false;
  }
  auto epoch = i->second.epoch;
  guard.unlock();
  options_.stats->add(counter::remote_pushes);
  options_.send({push_batch_of(
    node, epoch, {push_record_kind, peer::lane::request, std::move(body)})});
  return true;
}

/// A node of the previous release skips the record.
void push_relay::share_counts(byte_vector x) {
  const peer::record counts{watcher_counts_kind, peer::lane::request,
                            shared_bytes{std::move(x)}};
  std::vector<peer::batch> out;
  std::unique_lock guard{mx_};
  for (const auto& [node, to] : links_)
    if (to.open)
      out.push_back(push_batch_of(node, to.epoch, counts));
  guard.unlock();
  if (!out.empty())
    options_.send(std::move(out));
}

void push_relay::on_batch(const peer::batch& x) {
  for (auto& one : x.records)
    if (one.kind == push_record_kind)
      receive(one.body.span());
    else if (one.kind == confirm_request_kind)
      on_confirm_request(x, one.body.span());
    else if (one.kind == confirmation_kind)
      on_confirmation(x, one.body.span());
    else if (one.kind == watcher_counts_kind)
      options_.take_counts(x.node,
                           {one.body.span().begin(), one.body.span().end()});
}

void push_relay::receive(byte_span body) {
  // Copy the body. A view into it would keep the whole received frame in
  // memory.
  auto x = decode_push(shared_bytes{byte_vector{body.begin(), body.end()}});
  if (!x)
    return count_dropped_push(*options_.stats);
  auto bytes = body.size();
  auto fits = (*waiting_bytes_ += bytes) <= options_.waiting_bytes_max;
  auto ended = [waiting = waiting_bytes_, stats = options_.stats, bytes,
                disconnect = options_.disconnect,
                to_sync = can_be_synced(*x) ? x->receivers : nullptr](
                 channel_batch&, errc outcome) {
    *waiting -= bytes;
    if (outcome == errc::none)
      return;
    count_dropped_push(*stats);
    if (to_sync)
      disconnect_all(disconnect, 0, *to_sync);
  };
  auto push = std::make_shared<channel_delivery>(channel_batch{*std::move(x)},
                                                 1, std::move(ended));
  if (fits)
    options_.deliver(push);
  else
    push->answer(errc::busy);
}

} // namespace jindou::actors
