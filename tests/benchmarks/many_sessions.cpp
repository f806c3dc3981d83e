#include "tests/benchmarks/many_sessions.hpp"

#include "actors/basics/steady_ms.hpp"
#include "actors/gateway/logins/connection_gate.hpp"
#include "actors/inspection/sweeper/sweeper.hpp"
#include "actors/sessions/presence/member_sessions.hpp"
#include "apps/bench/network/conductor.hpp"
#include "apps/bench/network/idle.hpp"
#include "apps/node/cluster/member_presence.hpp"
#include "configs/src/resources.hpp"
#include "tests/benchmarks/bare_node.hpp"
#include "tests/benchmarks/quiet_session.hpp"

#include <caf/send.hpp>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdint>
#include <deque>
#include <fmt/format.h>
#include <functional>
#include <memory>
#include <optional>
#include <thread>
#include <unistd.h>
#include <utility>
#include <vector>

namespace jindou::bench {

namespace {

struct sessions_tally {
  std::atomic<std::uint64_t> welcomed{0};
  /// Sessions that a node has refused or closed.
  std::atomic<std::uint64_t> rejected{0};
  std::atomic<std::uint64_t> logged_out{0};
  /// Batches between the nodes.
  std::atomic<std::uint64_t> in_flight{0};
};

class silent_session final : public quiet_session {
public:
  /// The uids are not in order, because that would favor the sorted maps.
  silent_session(connection_id id, io_port& io, sessions_tally& tally)
      : quiet_session(id, io),
        uid(fmt::format("{:016x}-of-a-shop", id * 0x9e37'79b9'7f4a'7c15)),
        tally_(tally) {
    // nop
  }

  void welcome(shared_bytes) override {
    ++tally_.welcomed;
  }

  void refuse(errc, shared_bytes) override {
    ++tally_.rejected;
  }

  void close(wire::reason, std::string_view,
             std::chrono::milliseconds) override {
    ++tally_.rejected;
  }

  const std::string uid;

private:
  sessions_tally& tally_;
};

/// Replaces the peer transport on the side of the receiver.
using link_end = caf::typed_actor<caf::reacts_to<peer::batch>>;

link_end::behavior_type take_batches(link_end::pointer,
                                     std::function<void(peer::batch)> take,
                                     sessions_tally* tally) {
  return {[take = std::move(take), tally](const peer::batch& x) {
    take(x);
    --tally->in_flight;
  }};
}

/// The parts of a node that know of sessions.
struct sessions_node {
  sessions_node(caf::actor_system& system, node_id id,
                const option_values& config, peer::sender send,
                sessions_tally& tally)
      : services(make_bare_user_services(slots_for(system), config)),
        gate(services->config, SIZE_MAX),
        presence(system, *services->slots,
                 {services->sessions, std::move(send), services->stats,
                  actors::steady_ms, actors::steady_ms}),
        inlet(system.spawn(take_batches, presence.receiver().take, &tally)),
        users(actors::make_user_directory(system, config.user.queue_max,
                                          services->stats,
                                          [this] { return services; })),
        pushers(std::make_shared<actors::pusher_pool>(
          system, 1, 1,
          actors::pusher_options{services->sessions, services->stats,
                                 actors::steady_ms})) {
    services->node = id;
    services->member = presence.parts();
    services->forget
      = [weak = std::weak_ptr{users}](auto uid, const lease* who) {
          if (const auto all = weak.lock())
            all->forget(uid, who);
        };
    services->quarantine
      = [&tally](const quarantine_row&) { ++tally.rejected; };
    services->build_chains();
    sweeper = system.spawn<caf::detached>(
      actors::sweeper,
      actors::sweeper_options{
        users, actors::make_channel_directory(system, 1, services->stats, {}),
        pushers, services->sessions, services->config, services->stats});
  }

  static slot_map_ptr slots_for(caf::actor_system& system) {
    auto res = std::make_shared<slot_map>(*make_bare_slots(system));
    res->barrier = [](const barrier_ptr& x) { x->answer->answer({}); };
    return res;
  }

  void stop() const {
    services->member->presence->stop();
    caf::anon_send_exit(sweeper, caf::exit_reason::user_shutdown);
    caf::anon_send_exit(inlet, caf::exit_reason::user_shutdown);
    for (const auto& x : users->close())
      caf::anon_send_exit(x.handle, caf::exit_reason::user_shutdown);
    pushers->stop();
    end_bare_slots(*services->slots);
  }

  /// Returns the number of sessions that it knows of the other nodes.
  std::uint64_t remote_sessions() const {
    std::uint64_t res = 0;
    for (actors::online_session after;;) {
      const auto page = services->member->presence->page(after, 1'000);
      if (page.empty())
        return res;
      res += page.size();
      after = page.back();
    }
  }

  std::shared_ptr<actors::user_services> services;
  actors::connection_gate gate;
  app::member_presence presence;
  link_end inlet;
  std::shared_ptr<actors::user_directory> users;
  std::shared_ptr<actors::pusher_pool> pushers;
  sweeper_actor sweeper;
};

class many_sessions_load {
public:
  explicit many_sessions_load(const many_sessions_options& options)
      : options_(options), config_(make_bare_config()), system_(config_) {
    const auto config = configs::fitted_to_memory(
      whole_node_options({}), std::uint64_t{options.memory_gb} * 1'000'000'000);
    for (node_id id = 1; id <= node_count; ++id)
      nodes_.emplace_back(system_, id, config, sender_of(id), tally_);
    report_.benchmark = "pools_sessions";
    report_.options
      = {{"sessions", std::to_string(options.sessions)},
         {"connections_max", std::to_string(config.gateway.connections_max)}};
  }

  report run(std::string& fault) {
    if (options_.sessions
        > nodes_.front().services->config->gateway.connections_max)
      fault = "the default of gateway.connections-max is too low for that";
    else if (!measure())
      fault = "the nodes have made no progress for a minute";
    for (const auto& x : nodes_)
      x.stop();
    return std::move(report_);
  }

private:
  static constexpr node_id node_count = 3;
  /// Logins or logouts in flight at once.
  static constexpr std::uint64_t window = 1'000;

  /// The time and the processor time since its creation.
  struct stopwatch {
    std::int64_t began_ns = now_ns();
    double began_processor = process_seconds(0);
  };

  bool measure() {
    const std::uint64_t all = std::uint64_t{options_.sessions} * node_count;
    const auto memory = resident_bytes(::getpid()).value_or(0);
    link_all(1);
    // Equal costs for the first and the last tenth show that none is quadratic.
    if (!log_in("logins_first_tenth", all / 10)
        || !log_in("logins_between", all - (all / 10))
        || !log_in("logins_last_tenth", all))
      return false;
    add("memory", "bytes per session",
        (resident_bytes(::getpid()).value_or(0) - memory)
          / static_cast<double>(all));
    const auto remote = all - options_.sessions;
    check_presence("unknown_after_logins", remote);
    const stopwatch returned;
    link_all(2);
    if (!await([] { return true; }))
      return false;
    add_costs("links_return", returned, all);
    check_presence("unknown_after_return", remote);
    if (!log_out())
      return false;
    check_presence("left_after_logouts", 0);
    report_.faults.emplace_back("rejected", tally_.rejected);
    return true;
  }

  /// Logs in users, on one node after the other, until there are `total`.
  bool log_in(const std::string& name, std::uint64_t total) {
    const stopwatch since;
    const auto before = sessions_.size();
    const auto ended = [this] { return tally_.welcomed + tally_.rejected; };
    for (auto i = before; i < total; ++i) {
      const auto id = static_cast<node_id>((i % node_count) + 1);
      const auto& x = sessions_.emplace_back(std::make_shared<silent_session>(
        connection_id_of(id, 1, i + 1), io_, tally_));
      wire::connect_frame f;
      f.version = wire::latest_version;
      f.uid = x->uid;
      f.device_id = x->uid;
      if (nodes_[id - 1].gate.enter({}))
        deliver(i, connect_request{f, false}, [](user_batch&, errc) {});
      else
        ++tally_.rejected;
      if (i % window == 0 && !poll([&] { return ended() + window > i; }))
        return false;
    }
    if (!await([&] { return ended() >= total; }))
      return false;
    add_costs(name, since, total - before);
    return true;
  }

  bool log_out() {
    const stopwatch since;
    const auto& ended = tally_.logged_out;
    for (std::size_t i = 0; i < sessions_.size(); ++i) {
      deliver(i, session_closed{},
              [this](user_batch&, errc) { ++tally_.logged_out; });
      if (i % window == 0 && !poll([&] { return ended + window > i; }))
        return false;
    }
    if (!await([&] { return ended == sessions_.size(); }))
      return false;
    add_costs("logouts", since, sessions_.size());
    return true;
  }

  void deliver(std::size_t i, user_event event,
               user_delivery::answer_fun ended) {
    const auto& x = sessions_[i];
    nodes_[i % node_count].users->deliver(
      x->uid,
      std::make_shared<user_delivery>(
        user_batch{x->uid, x, {}, {std::move(event)}}, 1, std::move(ended)));
  }

  /// With a new epoch, each node sends all its sessions to the others. A batch
  /// of an unknown epoch is dropped, so the batches wait until all know it.
  void link_all(std::uint64_t epoch) {
    held_.emplace();
    for (node_id from = 1; from <= node_count; ++from)
      for (node_id to = 1; to <= node_count; ++to)
        if (to != from)
          nodes_[from - 1].presence.receiver().link({to, epoch, true, 1});
    const auto held = std::exchange(held_, std::nullopt);
    for (const auto& [to, x] : *held)
      caf::anon_send(to, x);
  }

  peer::sender sender_of(node_id from) {
    return [this, from](std::vector<peer::batch> all) {
      for (auto& x : all) {
        const auto& to = nodes_[std::exchange(x.node, from) - 1].inlet;
        ++tally_.in_flight;
        if (held_)
          held_->emplace_back(to, std::move(x));
        else
          caf::anon_send(to, std::move(x));
      }
    };
  }

  static bool poll(const std::function<bool()>& is_done) {
    const auto until = clock::now() + std::chrono::minutes{1};
    while (!is_done() && clock::now() < until)
      std::this_thread::sleep_for(std::chrono::milliseconds{1});
    return is_done();
  }

  /// Also waits until the nodes have nothing more to tell each other.
  bool await(const std::function<bool()>& is_done) const {
    return poll([&] { return is_done() && tally_.in_flight == 0; });
  }

  void check_presence(const std::string& fault, std::uint64_t expected) {
    std::uint64_t wrong = 0;
    for (const auto& x : nodes_) {
      const auto known = x.remote_sessions();
      wrong += std::max(known, expected) - std::min(known, expected);
    }
    report_.faults.emplace_back(fault, wrong);
  }

  void add(const std::string& name, const std::string& unit, double value) {
    report_.at(report_.benchmark + "." + name, unit).runs.push_back(value);
  }

  void add_costs(const std::string& name, const stopwatch& since,
                 std::uint64_t sessions) {
    add(name + ".time", "s",
        static_cast<double>(now_ns() - since.began_ns) / 1e9);
    add(name + ".processor", "us per session",
        (process_seconds(0) - since.began_processor) * 1e6
          / static_cast<double>(sessions));
  }

  const many_sessions_options& options_;
  no_io io_;
  sessions_tally tally_;
  report report_;
  configs::node_config config_;
  caf::actor_system system_;
  std::deque<sessions_node> nodes_;
  std::vector<std::shared_ptr<silent_session>> sessions_;
  /// Only while no batch is in flight, so that only this thread uses it.
  std::optional<std::vector<std::pair<link_end, peer::batch>>> held_;
};

} // namespace

report run_many_sessions(const many_sessions_options& options,
                         std::string& fault) {
  return many_sessions_load{options}.run(fault);
}

} // namespace jindou::bench
