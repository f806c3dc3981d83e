#include "tests/simulation/nodes/network.hpp"

#include "messages/log/entries/record.hpp"

#include <algorithm>
#include <memory>
#include <utility>

namespace jindou::sim::nodes {

void network::listen(node_id node, timeline::timer wake) {
  nodes_[node].listens = true;
  nodes_[node].wake = wake;
}

void network::leave(node_id node, bool power_lost) {
  nodes_[node].listens = false;
  for (const auto& [on, x] : std::exchange(nodes_[node].sockets, {}))
    cut_off(x.peer, node, power_lost ? never : 0);
}

network::connection network::dial(node_id node, node_id to) {
  auto& self = nodes_[node];
  auto& other = nodes_[to];
  if (!other.listens
      || time_.now() < std::max(self.deaf_until[to], other.deaf_until[node]))
    return 0;
  auto on = ++connections_;
  self.sockets[on].peer = to;
  other.sockets[on].peer = node;
  post(to, on, {.kind = segment::what::open});
  return on;
}

void network::deliver(node_id node, cluster::link::peer_transport& transport) {
  auto& self = nodes_[node];
  for (auto i = self.sockets.begin(); i != self.sockets.end();) {
    auto on = i->first;
    auto& from = i->second;
    auto due = from.inbox.empty()
                 ? never
                 : std::max(from.inbox.front().due, self.deaf_until[from.peer]);
    if (due > time_.now()) {
      time_.at(due, self.wake);
      ++i;
      continue;
    }
    auto x = std::move(from.inbox.front());
    from.inbox.pop_front();
    if (x.kind == segment::what::open)
      transport.accepted(on);
    else if (x.kind == segment::what::frame)
      transport.received(on, x.frame);
    else
      transport.closed(on, "reset");
    // Search again, because the peer transport may have closed any socket.
    i = self.sockets.lower_bound(on);
  }
}

void network::write(node_id node, connection on, std::string frame) {
  ++frames;
  bytes += frame.size();
  auto owner = std::make_shared<const std::string>(std::move(frame));
  auto all = as_bytes(*owner);
  // Hash only the last 4 bytes, which are the frame's CRC. A CRC over the data
  // and its own CRC would be the same for every frame.
  time_.witness(record::crc32c(all.last(std::min<std::size_t>(all.size(), 4))));
  const auto to = nodes_[node].sockets.at(on).peer;
  const auto left = nodes_[node].out.pass(to, all.size(), time_.now());
  post(to, on,
       {.due = nodes_[to].in.pass(node, all.size(), left) - time_.now(),
        .frame = {owner, all.data(), all.size()}});
}

millis network::direction::pass(node_id peer, std::size_t size, millis time) {
  if (limit.rate == 0)
    return time + limit.latency;
  auto& until = busy_until[limit.shared ? 0 : peer];
  until = std::max(until, time * 1000) + (size * 1000 / limit.rate);
  return (until / 1000) + limit.latency;
}

void network::slow_down(node_id node, bottleneck in, bottleneck out) {
  nodes_[node].in.limit = in;
  nodes_[node].out.limit = out;
}

void network::speed_up() {
  for (auto& x : nodes_) {
    x.in = x.out = {};
    for (auto& [on, from] : x.sockets)
      for (auto& waiting : from.inbox)
        waiting.due = time_.now();
    if (x.listens)
      time_.at(time_.now(), x.wake);
  }
}

void network::close(node_id node, connection on) {
  if (auto x = nodes_[node].sockets.extract(on))
    post(x.mapped().peer, on, {.kind = segment::what::end});
}

void network::post(node_id to, connection on, segment x) {
  auto i = nodes_[to].sockets.find(on);
  if (i == nodes_[to].sockets.end() || i->second.severed)
    return;
  x.due += time_.now() + time_.chance.between(1, time_.plan.delay);
  if (i->second.inbox.empty())
    time_.at(x.due, nodes_[to].wake);
  i->second.inbox.push_back(std::move(x));
}

void network::block(node_id from, node_id to, millis until) {
  auto& x = nodes_[to].deaf_until[from];
  x = std::max(x, until);
}

void network::sever(node_id one, node_id other) {
  cut_off(one, other, time_.chance.one_of({0, 0, 500, never}));
  cut_off(other, one, time_.chance.one_of({0, 0, 500, never}));
}

void network::cut_off(node_id at, node_id from, millis noticed_after) {
  for (auto& [on, x] : nodes_[at].sockets) {
    if (x.peer != from || x.severed)
      continue;
    auto kept = time_.chance.between(0, x.inbox.size());
    time_.mark("frames lost", kept < x.inbox.size());
    time_.mark("half open", noticed_after == never);
    x.inbox.resize(kept);
    post(at, on, {noticed_after, segment::what::end});
    x.severed = true;
  }
}

} // namespace jindou::sim::nodes
