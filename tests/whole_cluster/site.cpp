#include "tests/whole_cluster/site.hpp"

#include "cluster/link/frame.hpp"
#include "tests/support/appliers.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <filesystem>

namespace jindou::whole {

using cluster::link::peer_transport;

profile::profile(timeline& time)
    : latency(time.one_in(3) ? 30ms : 1ms),
      // Half of the runs have few writes, because constant writes hide election
      // bugs: a candidate that must not win then loses anyway.
      client_pause(time.one_in(2) ? 2s : 400ms),
      fault_pause(time.one_in(3) ? 2s : 6s) {
  turns.usual = time.one_in(2) ? 100us : 2ms;
  turns.late_one_in = time.one_in(2) ? 10 : 200;
  config.cluster.id = "whole";
  // Nothing connects to these addresses, because the network is simulated.
  config.cluster.members = "1@127.0.0.1:1,2@127.0.0.1:2,3@127.0.0.1:3";
  config.cluster.groups = 1 + static_cast<std::uint32_t>(time.below(4));
  config.auth.disable_encryption = true;
  config.storage.readers = 1;
  config.storage.reserve_bytes = config.storage.free_bytes_min = 0;
  config.storage.cut_age = time.between(200ms, 5s);
  // A low rate splits a snapshot into several chunks.
  config.cluster.snapshot_rate = 256 << 10;
  config.pusher.workers = 2;
  if (time.one_in(2))
    config.channel.idle_time = 100ms;
}

site::site(timeline& time, const profile& drawn, std::string folder,
           defect broken)
    : time_(time), drawn_(drawn), folder_(std::move(folder)), broken_(broken) {
  for (node_id id = 1; id <= node_count; ++id) {
    start(id);
    for (node_id to = 1; to < id; ++to)
      dial(id, to);
  }
}

member& site::any_node() const {
  return node(1 + static_cast<node_id>(time_.below(node_count)));
}

void site::strike() {
  auto a = any_node().id;
  auto b = (a + static_cast<node_id>(time_.below(2))) % node_count + 1;
  auto third = 1 + 2 + 3 - a - b;
  auto time = time_.between(10ms, time_.one_in(3) ? fault_time_max : 2'500ms);
  auto group
    = static_cast<group_id>(time_.below(drawn_.config.cluster.groups + 1));
  const std::pair<const char*, std::function<void()>> faults[]{
    {"cut", [&] { cut(a, b, time); }},
    {"isolate",
     [&] {
       cut(a, b, time);
       cut(a, third, time);
     }},
    {"hang", [&] { hang(a, b, time); }},
    {"deafen",
     [&] {
       hang(b, a, time);
       hang(third, a, time);
     }},
    {"pause", [&] { node(a).life.pause(time); }},
    {"kill", [&] { kill(a, time); }},
    {"kill two",
     [&] {
       kill(a, time / 2);
       kill(b, time / 4);
     }},
    {"transfer",
     [&] {
       node(a).transfer(group, b);
       node(third).transfer(group, b);
     }},
    {"step clock", [&] { node(a).life.skew = time_.between(-25min, 25min); }},
  };
  auto& [name, fault] = faults[time_.below(std::size(faults))];
  time_.note(
    fmt::format("fault: {} {} ({}) for {} ms", name, a, b, time / 1ms));
  fault();
}

bool site::is_calm(node_id a, node_id b) {
  auto& way = path_of(a, b);
  auto since
    = std::max({way.cut_until, way.hangs_until[0], way.hangs_until[1],
                node(a).linked_since(b), node(b).linked_since(a),
                node(a).life.paused_until(), node(b).life.paused_until()});
  return since < time_.now() - 1s && !streams_.at(way.latest).cut;
}

void site::stop(node_id id) {
  time_.note(fmt::format("node {} is stopped", id));
  stopped_.insert(id);
  kill(id, {});
}

void site::resume(node_id id) {
  stopped_.erase(id);
  start(id);
}

void site::wipe(node_id id) {
  time_.note(fmt::format("node {} loses its disk", id));
  data_dirs_.erase(id);
}

std::map<std::string, std::size_t> site::counts() const {
  auto res = exits_;
  for (auto& x : lives_) {
    res["snapshots"] += x.status()->total.snapshots_installed;
    x.count_services(res);
  }
  return res;
}

site::path& site::path_of(node_id a, node_id b) {
  return paths_[std::minmax(a, b)];
}

/// Starts a node. A restart uses a copy of the data directory, because the
/// killed process never releases its file locks.
void site::start(node_id id) {
  member_options x;
  x.config = drawn_.config;
  x.config.node.id = id;
  x.config.node.data_dir = fmt::format("{}/{}", folder_, lives_.size());
  x.broken = id == node_count ? broken_ : defect::none;
  x.services = drawn_.services;
  x.appliers = test::appliers_for(time_.below(UINT64_MAX));
  auto former = std::exchange(data_dirs_[id], x.config.node.data_dir);
  if (!former.empty())
    std::filesystem::copy(former, x.config.node.data_dir);
  x.write = [this, id](connection on, std::string frame) {
    carry(on, id,
          [on, bytes = cluster::link::share(std::move(frame))](
            peer_transport& to) { to.received(on, bytes); });
  };
  x.close = [this, id](connection on) {
    streams_.at(on).given_up |= streams_.at(on).ends[0]->id == id;
    carry(on, id, [on](peer_transport& to) { to.closed(on, "closed"); });
  };
  x.exit = [this, id](bool restart) { on_exit(node(id), restart); };
  time_.note(fmt::format("node {} starts with APPLIERS={}", id, x.appliers));
  nodes_[id] = &lives_.emplace_back(time_, drawn_.turns, x);
}

/// Ends a node at its own request. A simulated node cannot shut down, so it is
/// killed after a delay in which its last writes usually complete.
void site::on_exit(const member& who, bool restart) {
  time_.note(fmt::format("node {} {}", who.id, restart ? "restarts" : "exits"));
  ++exits_[restart ? "restarts" : "exits"];
  time_.after(50ms, [this, &who, restart] {
    if (who.life.dead())
      return;
    if (restart)
      kill(who.id, 10ms);
    else
      stop(who.id);
  });
}

void site::dial(node_id from, node_id to) {
  time_.after(time_.between(50ms, 400ms), [=, this] { dial(from, to); });
  auto& way = path_of(from, to);
  auto old = streams_.find(way.latest);
  auto has_one = old != streams_.end() && !old->second.given_up
                 && !old->second.ends[0]->life.dead();
  if (has_one || time_.now() < way.cut_until || !node(from).listens()
      || !node(to).listens())
    return;
  auto on = way.latest = streams_.size() + 1;
  streams_[on].ends = {&node(from), &node(to)};
  carry(on, from, [on](peer_transport& x) { x.accepted(on); });
  node(from).at_transport([on, to](peer_transport& x) { x.dialled(on, to); });
}

void site::carry(connection on, node_id from,
                 std::function<void(peer_transport&)> input) {
  auto& x = streams_.at(on);
  std::size_t side = x.ends[0]->id == from ? 0 : 1;
  auto* to = x.ends[1 - side];
  auto now = time_.now();
  x.busy_until[side]
    = std::max({x.busy_until[side], path_of(from, to->id).hangs_until[side],
                now + time_.between(50us, drawn_.latency)});
  time_.after(x.busy_until[side] - now, [&x, to, input = std::move(input)] {
    if (!x.cut)
      to->at_transport(input);
  });
}

/// Breaks the connection between two nodes and blocks new ones for `time`. Each
/// side either gets a reset or has to detect the failure by a timeout.
void site::cut(node_id a, node_id b, nanos time) {
  auto& way = path_of(a, b);
  way.cut_until = std::max(way.cut_until, time_.now() + time);
  auto& x = streams_.at(way.latest);
  x.cut = true;
  for (auto* end : x.ends)
    if (time_.one_in(2))
      end->at_transport(
        [on = way.latest](peer_transport& to) { to.closed(on, "reset"); });
}

void site::hang(node_id from, node_id to, nanos time) {
  auto& until = path_of(from, to).hangs_until[from > to ? 0 : 1];
  until = std::max(until, time_.now() + time);
}

void site::kill(node_id id, nanos time) {
  if (node(id).life.dead())
    return;
  node(id).life.kill();
  for (node_id other = 1; other <= node_count; ++other)
    if (other != id)
      cut(id, other, {});
  time_.after(time, [this, id, killed = &node(id)] {
    if (!stopped_.contains(id) && &node(id) == killed)
      start(id);
  });
}

} // namespace jindou::whole
