#include "tests/simulation/nodes/machine.hpp"

#include "cluster/member/member_status.hpp"
#include "cluster/member/peer_codec.hpp"
#include "messages/basics/mutant.hpp"
#include "tests/simulation/report.hpp"

#include <algorithm>
#include <sstream>
#include <utility>

namespace jindou::sim::nodes {

namespace {

/// The real program of the last release exits at a later target level. This one
/// stands for it, and must not follow that level.
void hide_target_level(peer::batch& from) {
  for (auto& x : from.records) {
    if (x.kind != static_cast<std::uint8_t>(cluster::raft_record::status))
      continue;
    auto status = cluster::decode_status(x.body.span()).value();
    status.target_level = std::min(status.target_level, oldest_served_level);
    x.body = shared_bytes{encode(status)};
  }
}

} // namespace

machine::machine(environment& env, node_id id)
    : old_release(env.time.plan.upgrades()),
      env_(env),
      id_(id),
      tick_us_(env.time.chance.one_of({47'700, 50'000, 52'400})),
      start_(env.time.add([this] { start(); }, &down_until_)),
      exit_(env.time.add([this] {
        if (exit_for_)
          kill(env_.time.now() + *exit_for_, false);
      })),
      tick_(env.time.add([this] { tick(); }, &frozen_until)),
      host_turn_(env.time.add([this] { host_turn(); }, &frozen_until)),
      transport_tick_(
        env.time.add([this] { transport_tick(); }, &frozen_until)),
      transport_turn_(
        env.time.add([this] { transport_turn(); }, &frozen_until)),
      threads_(env, id,
               {[this](host_input x) { post(std::move(x)); },
                [this] { exit(100); }, &frozen_until}),
      off_(id > env.time.plan.nodes) {
  wall_offset += env.time.chance.between(0, 2000);
  env.time.within(env.time.chance.one_of({100, 100, 100, 2000}), start_);
}

std::int64_t machine::steady() const {
  return static_cast<std::int64_t>(env_.time.now() * 50'000 / tick_us_
                                   + (id_ - 1) * 7000ULL);
}

bool machine::ready() const {
  return up() && !stopping_ && validity_->serves()
         && host_->ready_groups() == env_.time.plan.groups
         && host_->snapshot().not_ready.empty();
}

bool machine::receives_snapshot() const {
  return std::ranges::any_of(host_->snapshot().members, [this](const auto& x) {
    return x.listed.node() == id_ && x.copy.groups_left > 0;
  });
}

// -- start and stop -----------------------------------------------------------

void machine::start() {
  if (off_)
    return;
  threads_.old_program
    = old_release && threads_.store_level() <= oldest_served_level;
  env_.time.note(id_, "starts, old program #", {threads_.old_program});
  validity_
    = std::make_shared<jindou::cache_validity>([this] { return steady(); });
  auto report = threads_.open(*validity_);
  if (!report)
    return;
  if (threads_.old_program)
    report->target_level = std::min(report->target_level, oldest_served_level);
  threads_.has_list = report->members != nullptr;
  start_host(*report);
  if (env_.time.plan.nodes > 1)
    start_transport(*report);
  ticked_at_ = env_.time.now();
  tick();
}

void machine::start_host(const storage::start_report& report) {
  const auto& plan = env_.time.plan;
  std::vector<cluster::restored_group> groups;
  std::uint64_t newest = 0;
  for (const auto& x : report.replicas) {
    if (!x.healthy())
      continue;
    groups.push_back({storage::restored_of(x), {}});
    for (const auto& t : x.tail)
      groups.back().tail.push_back({t.entry, t.pos});
    newest = std::max(newest, groups.back().state.log_time);
  }
  auto limits = plan.host;
  limits.window = window_at(id_, plan);
  std::vector<peer::address> members;
  if (plan.nodes > 1)
    members = configured_at(id_, plan);
  else
    limits.level = newest_feature_level;
  host_.emplace(
    limits, std::move(groups), std::make_shared<id_generator>(id_, newest),
    cluster::member_options{.self = id_,
                            .boot = report.boot_id,
                            .members = std::move(members),
                            .groups = plan.groups,
                            .seed = env_.time.chance.between(0, never),
                            .cache_validity = validity_,
                            .data_uuid = report.data_uuid,
                            .list = report.members,
                            .target_level = report.target_level});
}

cluster::link::handshake
machine::handshake_of(const storage::start_report& report) {
  cluster::link::handshake res;
  res.cluster_id = report.cluster_id;
  res.data_uuid = report.data_uuid;
  res.boot = report.boot_id;
  res.process = env_.time.chance.between(1, never);
  res.list = report.members;
  res.level_min = threads_.store_level();
  if (threads_.old_program)
    res.level_max = oldest_served_level;
  res.groups.resize(report.replicas.size());
  for (const auto& x : report.replicas)
    res.groups[x.row.group] = {.replica = x.row.replica_id, .last = UINT64_MAX};
  return res;
}

void machine::start_transport(const storage::start_report& report) {
  auto configured = configured_at(id_, env_.time.plan);
  cluster::link::transport_options x;
  x.self = id_;
  for (const auto& one : configured)
    x.members.push_back(one.node);
  x.bounds = env_.time.plan.link;
  x.make_handshake = [this, own = handshake_of(report)](node_id to) {
    return cluster::link::up_to_date(own, host_->snapshot(), to);
  };
  x.on_list = [this](const member_list_ptr& list) {
    post([list](cluster::host& to) { to.learn(list); });
  };
  x.receivers[static_cast<std::size_t>(peer::service::raft)]
    = {[this](const peer::link_state& state) { on_link(state); },
       [this](peer::batch batch) { on_batch(std::move(batch)); }};
  x.write = [this](network::connection on, std::string frame) {
    env_.net.write(id_, on, std::move(frame));
  };
  x.close = [this](network::connection on) {
    env_.net.close(id_, on);
    if (auto ended = dialled_.extract(on))
      dials_->ended(ended.mapped());
  };
  x.wake = [&time = env_.time, turn = transport_turn_] {
    time.within(time.plan.lag, turn);
  };
  x.note = [](const cluster::link::notice& notice) {
    require(notice.what != cluster::link::notice::kind::rolled_back,
            "I9: no node is reported as rolled back");
  };
  dials_.emplace(id_, std::move(configured));
  transport_.emplace(std::move(x));
  env_.net.listen(id_, transport_turn_);
  env_.time.within(0, transport_tick_);
}

void machine::stop(millis down_for) {
  stopping_ = up();
  auto done = make_reply<void>([this, down_for](result<void> x) {
    if (!x && x.error() == errc::lost)
      return;
    require(x || !env_.time.plan.gentle || env_.time.plan.nodes == 1,
            "L1: an ordered stop hands all leads over");
    if (env_.time.plan.gentle)
      return exit(down_for);
    post([this, down_for](cluster::host& to) {
      to.abandon();
      exit(down_for);
    });
  });
  post([done](cluster::host& to) { to.hand_over(done); });
}

void machine::exit(millis down_for) {
  exit_for_ = down_for;
  env_.time.within(0, exit_);
}

void machine::kill(millis until, bool power_lost) {
  env_.time.note(id_, "is down until #, power lost #", {until, power_lost});
  if (validity_)
    threads_.close(power_lost);
  env_.ended(id_);
  mailbox_.clear();
  host_.reset();
  transport_.reset();
  dialled_.clear();
  validity_.reset();
  exit_for_.reset();
  stopping_ = false;
  outbox_.clear();
  env_.net.leave(id_, power_lost);
  down_until_ = std::max(until, frozen_until);
  env_.time.at(down_until_, start_);
}

void machine::switch_off() {
  off_ = true;
  kill(env_.time.now(), env_.time.chance.percent(50));
}

void machine::switch_on() {
  off_ = false;
  if (!up())
    env_.time.within(0, start_);
}

// -- the Raft host ------------------------------------------------------------

void machine::post(host_input x) {
  if (!up())
    return;
  mailbox_.push_back(std::move(x));
  env_.time.within(env_.time.plan.lag, host_turn_);
}

/// Sends a tick to the Raft host and schedules the next tick. Each tick is
/// scheduled by the previous one, so a tick can be late but never early.
void machine::tick() {
  if (!up())
    return;
  auto now = env_.time.now();
  JINDOU_MUTANT_POINT("late-ticks-first", {
    for (; ticked_at_ + 100 < now; ticked_at_ += 50)
      host_->tick();
  });
  ticked_at_ = now;
  env_.time.at(now + tick_us_ / 1000 + env_.time.chance.between(1, 2), tick_);
  mailbox_.emplace_back([](cluster::host& to) { to.tick(); });
  host_turn();
}

void machine::host_turn() {
  if (mailbox_.empty())
    return;
  for (const auto& x : mailbox_)
    x(*host_);
  mailbox_.clear();
  host_->disk_space(env_.time.now() >= short_of_space_until ? disk_state::ample
                    : short_of_space_until % 2 == 0 ? disk_state::low
                                                    : disk_state::exhausted);
  host_->flush(wall_offset + env_.time.now(), steady());
  for (group_id g = 0; g < env_.time.plan.groups; ++g)
    if (auto core = host_->core_of(g))
      env_.logs[g].observe(id_, *core);
  dispatch(host_->take());
  env_.turned(id_);
}

void machine::dispatch(cluster::host_output out) {
  for (const auto& batch : out.write)
    for (const auto& job : batch.jobs)
      if (job.cut_from
          || (!job.append.empty()
              && job.append.back().kind == raft::entry_kind::membership))
        env_.delicate(id_, job.group);
  threads_.take(out);
  for (auto& x : out.send)
    outbox_.push_back(std::move(x));
  if (!out.send.empty())
    env_.time.within(env_.time.plan.lag, transport_turn_);
  for (const auto& x : out.answers)
    env_.answered(*x.what);
  for (const auto& x : out.outcomes)
    x.to->answer(x.error == errc::none ? result<void>{} : x.error);
  for (const auto& x : out.events)
    if (x.event.what == raft::event::what::leading
        || x.event.what == raft::event::what::members)
      env_.delicate(id_, x.group);
  dispatch_to_node(out);
}

void machine::dispatch_to_node(const cluster::host_output& out) {
  using enum cluster::host_alarm::what;
  for (const auto& x : out.alarms) {
    env_.time.note(
      id_, "group # has alarm # about node # at #",
      {x.group, static_cast<std::uint64_t>(x.kind), x.node, x.index});
    env_.time.mark("snapshot failed", x.kind == snapshot_failed);
    require(x.kind == snapshot_started || x.kind == snapshot_installed
              || x.kind == snapshot_failed || (broken && x.kind == unreadable),
            "H: sound nodes raise no alarm");
  }
  for (const auto& x : out.verdicts)
    x.to->answer(x.text);
  if (out.list_changed)
    threads_.has_list = host_->snapshot().list != nullptr;
  if (out.restart_above != 0) {
    env_.time.mark("restart with a higher boot number");
    threads_.keep_boot(out.restart_above);
    exit(100);
  }
  if (out.removed) {
    env_.time.note(id_, "exits, because it is no longer a member");
    env_.time.mark("removed node exits");
    off_ = true;
    exit(0);
  }
}

// -- the peer transport -------------------------------------------------------

void machine::transport_tick() {
  if (!transport_)
    return;
  env_.time.at(env_.time.now() + 5 * tick_us_ / 1000, transport_tick_);
  transport_->tick();
  dial();
  transport_turn();
}

void machine::dial() {
  auto linked
    = std::ranges::any_of(transport_->status().links, &peer::link_status::up);
  for (const auto& to :
       dials_->tick({transport_->list(), linked, transport_->may_probe()})) {
    if (auto on = env_.net.dial(id_, to.node); on != 0) {
      dialled_[on] = to.node;
      transport_->dialled(on, to.node);
    } else {
      dials_->ended(to.node);
    }
  }
}

void machine::transport_turn() {
  if (!transport_)
    return;
  env_.net.deliver(id_, *transport_);
  if (!outbox_.empty())
    transport_->send(std::exchange(outbox_, {}));
  transport_->flush();
}

void machine::on_link(const peer::link_state& x) {
  auto open = static_cast<std::uint64_t>(
    std::count(x.open.begin(), x.open.end(), true));
  env_.time.note(id_, "has link # to #: up #, # lanes open",
                 {x.epoch, x.node, x.up, open});
  env_.time.mark("credit gone", x.up && open < peer::lane_count);
  env_.time.mark("link between two releases",
                 x.up && x.level == newest_feature_level
                   && threads_.old_program);
  if (x.up)
    dials_->linked(x.node);
  auto state = x;
  if (threads_.old_program)
    state.level = oldest_served_level;
  post([state](cluster::host& to) { to.link(state); });
}

/// Passes a batch of records from another node to the Raft host. Also checks
/// that the bytes which the host has not processed yet fit in the flow-control
/// window. The test counts these bytes itself and does not trust the
/// transport's count.
void machine::on_batch(peer::batch x) {
  if (auto lane = static_cast<std::size_t>(x.records.front().lane); lane != 0) {
    std::size_t bytes = 0;
    for (const auto& r : x.records) {
      bytes += r.body.size();
      longest_record_ = std::max(longest_record_, r.body.size());
    }
    auto& held = held_[x.node][lane];
    held += bytes;
    require(held <= env_.time.plan.link.window[lane] + longest_record_,
            "I11: what a node has not worked off keeps its window");
    x.credit = std::shared_ptr<std::uint64_t>{
      &held, [bytes, kept = x.credit](std::uint64_t* sum) { *sum -= bytes; }};
  }
  if (threads_.old_program)
    hide_target_level(x);
  post([batch = std::move(x)](cluster::host& to) { to.receive(batch); });
}

std::string machine::describe() const {
  std::ostringstream out;
  out << "  node " << id_ << (broken ? " (stays ill)" : "");
  if (!up())
    return out.str() + (off_ ? " is off\n" : " is down\n");
  auto all = host_->snapshot();
  out << ": " << all.not_ready << "; " << all.missing << '\n';
  for (const auto& x : all.members)
    out << "    member " << x.listed.node() << ' ' << to_string(x.listed.state)
        << " votes in " << x.votes_in << ' ' << x.blocked << '\n';
  for (const auto& x : all.groups)
    out << "    group " << x.id << ' ' << x.role << " term " << x.term
        << " leader " << x.leader << " trusted " << x.has_read_lease
        << " members " << x.members.size() << " last " << x.last << " commit "
        << x.commit << " applied " << x.applied << " waiting " << x.waiting
        << '\n';
  return out.str();
}

} // namespace jindou::sim::nodes
