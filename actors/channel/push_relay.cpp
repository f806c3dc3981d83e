#include "actors/channel/push_relay.hpp"

#include "actors/channel/channel_lists.hpp"
#include "actors/channel/push_codec.hpp"
#include "actors/channel/sender_order.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/little_endian.hpp"
#include "messages/limits.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

namespace {

/// The record types of this service. The values are part of the protocol
/// between nodes. Release 0.2.0 knows only the first.
constexpr std::uint8_t push_record_kind = 1;
constexpr std::uint8_t confirm_request_kind = 2;
constexpr std::uint8_t confirmation_kind = 3;

peer::batch push_batch_of(node_id node, std::uint64_t epoch, peer::record x) {
  return {node, epoch, peer::service::push, {std::move(x)}};
}

} // namespace

push_relay::push_relay(push_relay_options options)
    : options_(std::move(options)) {
  // nop
}

void push_relay::on_link(const peer::link_state& x) {
  std::lock_guard guard{mx_};
  if (!x.up || links_[x.node].epoch != x.epoch)
    links_.erase(x.node);
  if (!x.up)
    return;
  auto& to = links_[x.node];
  to.epoch = x.epoch;
  to.open = x.open[static_cast<std::size_t>(peer::lane::request)];
  to.upgraded = x.upgraded;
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
    if (!to.open || !to.upgraded || now < to.paused_until_ms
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
      send_to(node,
              shared_bytes{encode_push(*x.content, x.after, left.first(n))});
      left = left.subspan(n);
    }
  }
}

void push_relay::send_to(node_id node, shared_bytes body) {
  std::unique_lock guard{mx_};
  auto i = links_.find(node);
  if (i == links_.end() || !i->second.open)
    return options_.stats->add(counter::remote_pushes_dropped);
  auto epoch = i->second.epoch;
  guard.unlock();
  options_.stats->add(counter::remote_pushes);
  options_.send({push_batch_of(
    node, epoch, {push_record_kind, peer::lane::request, std::move(body)})});
}

void push_relay::on_batch(const peer::batch& x) {
  for (auto& one : x.records)
    if (one.kind == push_record_kind)
      receive(one.body.span());
    else if (one.kind == confirm_request_kind)
      on_confirm_request(x, one.body.span());
    else if (one.kind == confirmation_kind)
      on_confirmation(x, one.body.span());
}

void push_relay::receive(byte_span body) {
  auto bytes = body.size();
  if (*waiting_bytes_ + bytes > options_.waiting_bytes_max)
    return options_.stats->add(counter::remote_pushes_dropped);
  // Copy the body. A view into it would keep the whole received frame in
  // memory.
  auto x = decode_push(shared_bytes{byte_vector{body.begin(), body.end()}});
  if (!x)
    return options_.stats->add(counter::remote_pushes_dropped);
  *waiting_bytes_ += bytes;
  auto ended = [waiting = waiting_bytes_, stats = options_.stats,
                bytes](channel_batch&, errc outcome) {
    *waiting -= bytes;
    if (outcome != errc::none)
      stats->add(counter::remote_pushes_dropped);
  };
  options_.deliver(std::make_shared<channel_delivery>(
    channel_batch{*std::move(x)}, 1, std::move(ended)));
}

} // namespace jindou::actors
