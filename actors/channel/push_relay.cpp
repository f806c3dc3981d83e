#include "actors/channel/push_relay.hpp"

#include "actors/channel/channel_lists.hpp"
#include "actors/channel/push_codec.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/limits.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

namespace {

/// The type code of a record that forwards a push to another node. It is the
/// only record type of this service. The value is part of the protocol between
/// nodes.
constexpr std::uint8_t push_record_kind = 1;

} // namespace

push_relay::push_relay(push_relay_options options)
    : options_(std::move(options)) {
  // nop
}

void push_relay::on_link(const peer::link_state& x) {
  std::lock_guard guard{mx_};
  if (x.up)
    links_[x.node]
      = {x.epoch, x.open[static_cast<std::size_t>(peer::lane::request)]};
  else
    links_.erase(x.node);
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
  link to;
  {
    std::lock_guard guard{mx_};
    if (auto i = links_.find(node); i != links_.end())
      to = i->second;
  }
  if (!to.open)
    return options_.stats->add(counter::remote_pushes_dropped);
  options_.stats->add(counter::remote_pushes);
  std::vector<peer::batch> out{{node, to.epoch, peer::service::push}};
  out.front().records.push_back(
    {push_record_kind, peer::lane::request, std::move(body)});
  options_.send(std::move(out));
}

void push_relay::on_batch(const peer::batch& x) {
  for (auto& one : x.records)
    if (one.kind == push_record_kind)
      receive(one.body.span());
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
