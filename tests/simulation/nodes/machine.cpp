#include "tests/simulation/nodes/machine.hpp"

#include "messages/basics/mutant.hpp"
#include "tests/simulation/report.hpp"

#include <algorithm>
#include <numeric>
#include <sstream>
#include <utility>

namespace jindou::sim::nodes {

namespace {

std::vector<node_id> members_of(const plan& x) {
  std::vector<node_id> res(x.nodes);
  std::iota(res.begin(), res.end(), 1);
  return res;
}

std::vector<peer::address> addresses_of(const plan& x) {
  std::vector<peer::address> res;
  for (node_id id = 1; x.nodes > 1 && id <= x.nodes; ++id)
    res.push_back({id, "node-" + std::to_string(id), 5400});
  return res;
}

} // namespace

machine::machine(environment& env, node_id id)
    : env_(env),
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
                [this] { exit(100); }, &frozen_until}) {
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

// -- start and stop -----------------------------------------------------------

void machine::start() {
  env_.time.note(id_, "starts");
  validity_
    = std::make_shared<jindou::cache_validity>([this] { return steady(); });
  auto report = threads_.open(*validity_);
  if (!report)
    return;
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
  host_.emplace(
    limits, std::move(groups), std::make_shared<id_generator>(id_, newest),
    cluster::member_options{.self = id_,
                            .boot = report.boot_id,
                            .members = addresses_of(plan),
                            .groups = plan.groups,
                            .seed = env_.time.chance.between(0, never),
                            .cache_validity = validity_,
                            .data_uuid = report.data_uuid,
                            .list = report.members});
}

void machine::start_transport(const storage::start_report& report) {
  cluster::link::handshake own;
  own.node = id_;
  own.cluster_id = report.cluster_id;
  own.data_uuid = report.data_uuid;
  own.boot = report.boot_id;
  own.process = env_.time.chance.between(1, never);
  own.members = members_of(env_.time.plan);
  for (const auto& x : report.replicas)
    own.groups.push_back({.replica = x.row.replica_id, .last = UINT64_MAX});
  cluster::link::transport_options x;
  x.self = id_;
  x.members = own.members;
  x.bounds = env_.time.plan.link;
  x.make_handshake = [this, own](node_id to) {
    return cluster::link::up_to_date(own, host_->snapshot(), to);
  };
  x.receivers[static_cast<std::size_t>(peer::service::raft)]
    = {[this](const peer::link_state& state) { on_link(state); },
       [this](peer::batch batch) { on_batch(std::move(batch)); }};
  x.write = [this](network::connection on, std::string frame) {
    env_.net.write(id_, on, std::move(frame));
  };
  x.close = [this](network::connection on) { env_.net.close(id_, on); };
  x.wake = [&time = env_.time, turn = transport_turn_] {
    time.within(time.plan.lag, turn);
  };
  x.note = [](const cluster::link::notice& notice) {
    require(notice.what != cluster::link::notice::kind::rolled_back,
            "I9: nobody is taken for a founder that was rolled back");
  };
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
  validity_.reset();
  exit_for_.reset();
  stopping_ = false;
  outbox_.clear();
  env_.net.leave(id_, power_lost);
  down_until_ = std::max(until, frozen_until);
  env_.time.at(down_until_, start_);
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
  host_->disk_space(env_.time.now() >= short_of_space_until);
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
  for (const auto& x : out.alarms) {
    env_.time.note(
      id_, "group # has alarm # about node # at #",
      {x.group, static_cast<std::uint64_t>(x.kind), x.node, x.index});
    require(broken && x.kind == cluster::host_alarm::what::unreadable,
            "H: sound nodes raise no alarm");
  }
}

// -- the peer transport -------------------------------------------------------

void machine::transport_tick() {
  if (!transport_)
    return;
  env_.time.at(env_.time.now() + 5 * tick_us_ / 1000, transport_tick_);
  transport_->tick();
  env_.net.dial(id_, *transport_);
  transport_turn();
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
  post([x](cluster::host& to) { to.link(x); });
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
  post([batch = std::move(x)](cluster::host& to) { to.receive(batch); });
}

std::string machine::describe() const {
  std::ostringstream out;
  out << "  node " << id_ << (broken ? " (stays ill)" : "");
  if (!up())
    return out.str() + " is down\n";
  auto all = host_->snapshot();
  out << ": " << all.not_ready << "; " << all.missing << '\n';
  for (const auto& x : all.groups)
    out << "    group " << x.id << ' ' << x.role << " term " << x.term
        << " leader " << x.leader << " trusted " << x.has_read_lease
        << " members " << x.members.size() << " last " << x.last << " commit "
        << x.commit << " applied " << x.applied << " waiting " << x.waiting
        << '\n';
  return out.str();
}

} // namespace jindou::sim::nodes
