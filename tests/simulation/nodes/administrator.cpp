#include "tests/simulation/nodes/administrator.hpp"

#include "messages/basics/little_endian.hpp"
#include "messages/log/entries/record.hpp"
#include "messages/raft/membership.hpp"
#include "storage/start/first_rows.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace jindou::sim::nodes {

namespace {

using request_kind = member_request::what;

/// Returns the first log entries of a group of the old release. They make all
/// configured nodes voters.
std::vector<raft::entry> first_entries(std::deque<machine>& machines,
                                       const plan& of, group_id group) {
  std::vector<raft::entry> res;
  auto add = [&](byte_vector bytes, record::kind kind) {
    auto head = record::peek(bytes);
    head.kind = kind;
    head.group = group;
    head.index = res.size() + 2;
    head.term = 1;
    record::stamp(bytes, head);
    res.push_back({head.index, 1, kind, shared_bytes{std::move(bytes)}});
  };
  raft::membership members{2, {}};
  member_list list{1, machines[0].threads().uuid(), {}};
  for (const auto& x : configured_at(1, of)) {
    const auto& uuid = machines[x.node - 1].threads().uuid();
    storage::replica_origin as{x.node, true, storage::replica_offset_of(uuid)};
    members.all.push_back(
      {storage::first_replica(group, as).row.replica_id, x.node});
    list.all.push_back(
      {x, static_cast<member_place>(x.node - 1), member_state::active, uuid});
  }
  std::ranges::sort(members.all, {}, &raft::member::id);
  byte_vector bytes(record::head_bytes);
  record::stamp(bytes, {});
  append_text(bytes, as_text(encode(members)));
  add(std::move(bytes), record::kind::membership);
  // Two operators have finalized at once, long ago. The first level stores both
  // lists, and a replay must do the same.
  for (int i = 0; group == 0 && i < 2; ++i)
    add(record_of(list), record::kind::command);
  add(level_record(oldest_served_level), record::kind::feature_level);
  return res;
}

} // namespace

administrator::administrator(environment& env, std::deque<machine>& machines,
                             nemesis& failures)
    : env_(env),
      machines_(machines),
      failures_(failures),
      act_(env.time.add([this] { act(); })) {
  // nop
}

void administrator::begin() {
  const auto& plan = env_.time.plan;
  if (plan.tasks.empty() && !plan.splits_bootstrap())
    return;
  env_.time.within(0, act_);
  if (!plan.upgrades())
    return then_settle();
  log_batch batch;
  for (group_id g = 0; g < plan.groups; ++g) {
    auto& job = batch.jobs.emplace_back();
    job.group = g;
    job.job = 1;
    job.append = first_entries(machines_, plan, g);
  }
  for (node_id id = 1; id <= plan.nodes; ++id)
    machines_[id - 1].threads().preset(batch);
}

void administrator::act() {
  while (*answer_ != answer::pending && !done()) {
    if (steps_.empty())
      start(env_.time.plan.tasks[next_++]);
    else if (steps_.front()())
      steps_.pop_front();
    else
      break;
  }
  if (!done())
    env_.time.within(200, act_);
}

bool administrator::is_settled(machine& x) const {
  if (!x.up() || !env_.list || x.threads().has_quarantined_replica())
    return false;
  auto now = x.host().snapshot();
  auto votes = [&](const raft_snapshot::member& m) {
    return m.listed.state == member_state::active
           && m.votes_in == env_.logs.size();
  };
  auto follows_list = [&](const raft_snapshot::group& g) {
    return g.level == newest_feature_level && g.role != "aside"
           && g.members.size() == now.members.size()
           && g.applied_members_at == env_.logs[g.id].members().at;
  };
  return now.list && *now.list == *env_.list
         && std::ranges::all_of(now.members, votes)
         && std::ranges::all_of(now.groups, follows_list);
}

// -- tasks --------------------------------------------------------------------

void administrator::start(task what) {
  auto& x = failures_.anybody();
  if (env_.list && env_.list->all.size() < 3)
    what = task::add;
  env_.time.note(x.id(), "may be the subject of task #",
                 {static_cast<std::uint64_t>(what)});
  if (what == task::upgrade)
    upgrade();
  else if (what == task::replace)
    replace(x);
  else if (what == task::cancel_replace)
    cancel_replace(x);
  else if (what == task::add || what == task::cancel_add)
    add(what == task::cancel_add);
  else if (what == task::remove || what == task::cancel_remove)
    remove(x, what == task::cancel_remove);
  else
    rebuild(x);
  then_settle();
}

/// Erases the disk of `x`. The node restarts before or after the command.
void administrator::replace(machine& x) {
  then([this, &x] {
    x.switch_off();
    x.threads().wipe();
    if (env_.time.chance.percent(50))
      x.switch_on();
  });
  then_wait(1500);
  then([this, &x] { admit(x); });
  then_ask({request_kind::replace, x.id()}, [this, &x] {
    return entry_of(x)->state == member_state::awaited
           || entry_of(x)->runs_on(x.threads().uuid());
  });
  then([this] { env_.time.mark("member replaced"); });
}

/// Starts to replace a node whose disk then turns out to be intact.
void administrator::cancel_replace(machine& x) {
  x.switch_off();
  then_ask({request_kind::replace, x.id()},
           [this, &x] { return entry_of(x)->state == member_state::awaited; });
  then_wait(1000);
  then_ask({request_kind::cancel, x.id()},
           [this, &x] { return entry_of(x)->state == member_state::active; });
  then([this] { env_.time.mark("replacement cancelled"); });
}

/// Adds a node on an empty disk. It can have the id of a removed member.
void administrator::add(bool cancels) {
  auto at = std::ranges::find_if(machines_, &machine::off);
  if (at == machines_.end())
    return;
  auto& x = *at;
  x.old_release = false;
  x.threads().wipe();
  admit(x);
  if (env_.time.chance.percent(50))
    x.switch_on();
  auto address = configured_at(x.id(), env_.time.plan);
  then_ask({request_kind::add, x.id(),
            *std::ranges::find(address, x.id(), &peer::address::node)},
           [this, &x] { return entry_of(x) != nullptr; });
  if (cancels)
    cancel(x);
  then([this, &x, cancels] {
    auto stays
      = entry_of(x) != nullptr && entry_of(x)->state != member_state::leaving;
    env_.time.mark("member added", !cancels);
    env_.time.mark("addition cancelled", !stays);
  });
}

void administrator::remove(machine& x, bool cancels) {
  // A node that is cut off can still hold a read lease when it is removed.
  if (env_.time.chance.percent(50))
    failures_.strike(x);
  then_ask({request_kind::remove, x.id()}, [this, &x] {
    return entry_of(x) == nullptr
           || entry_of(x)->state == member_state::leaving;
  });
  if (cancels)
    cancel(x);
  then([this, &x, cancels] {
    env_.time.mark("member removed", !cancels);
    env_.time.mark("removal cancelled",
                   entry_of(x) != nullptr
                     && entry_of(x)->state == member_state::joining);
  });
}

/// Tries to cancel the job of `x`. A request with an unknown outcome is not
/// repeated, because a second one would undo it.
void administrator::cancel(machine& x) {
  then_wait(500);
  then([this] { *answer_ = answer::rejected; });
  then_ask({request_kind::cancel, x.id()}, [this, &x] {
    return *answer_ == answer::maybe_accepted || entry_of(x) == nullptr
           || entry_of(x)->state == member_state::active;
  });
}

void administrator::rebuild(machine& x) {
  steps_.emplace_back(
    [this, &x] { return x.threads().quarantine(failures_.any_group()); });
  steps_.emplace_back([this, &x] { return is_settled(x); });
}

void administrator::upgrade() {
  for (auto& x : machines_) {
    if (x.off())
      continue;
    then_wait(2000);
    then([this, &x] {
      x.old_release = false;
      x.kill(env_.time.now(), false);
    });
  }
  auto& x = failures_.anybody();
  if (env_.time.chance.percent(75))
    return finalize(x);
  then([&x] { x.switch_off(); });
  then_ask({request_kind::finalize, x.id()}, [this] { return env_.finalized; });
  replace(x);
  then([this] { env_.time.mark("upgrade finalized without a node"); });
}

/// Finalizes the upgrade. Meanwhile a second operator may do the same, and `x`
/// may return to the old release.
void administrator::finalize(machine& x) {
  steps_.emplace_back([this, &x] {
    if (env_.finalized)
      return true;
    if (x.threads().old_program && env_.time.chance.percent(80))
      return false;
    if (x.threads().old_program) {
      x.old_release = false;
      x.kill(env_.time.now(), false);
      return false;
    }
    ask({request_kind::finalize});
    if (env_.time.chance.percent(50))
      failures_.anybody().post([](cluster::host& to) {
        to.change({request_kind::finalize},
                  make_reply<std::string>([](const auto&) {}));
      });
    if (env_.time.chance.percent(30)) {
      x.old_release = true;
      x.kill(env_.time.now(), false);
    }
    return false;
  });
  then_wait(2000);
  then([this, &x] {
    if (std::exchange(x.old_release, false))
      x.kill(env_.time.now(), false);
    env_.time.mark("upgrade finalized");
  });
}

// -- steps --------------------------------------------------------------------

void administrator::then(const std::function<void()>& action) {
  steps_.emplace_back([action] {
    action();
    return true;
  });
}

void administrator::then_wait(millis most) {
  steps_.emplace_back([this, most, until = never]() mutable {
    if (until == never)
      until = env_.time.now() + env_.time.chance.between(0, most);
    return env_.time.now() >= until;
  });
}

/// Repeats a request at random nodes until `reached` returns true.
void administrator::then_ask(const member_request& what, const step& reached) {
  steps_.emplace_back([this, what, reached] {
    if (reached())
      return true;
    ask(what);
    return false;
  });
}

/// Waits until each member has been seen settled. They need not be so at the
/// same time, which the failures would rarely allow. Then switches off the
/// nodes that are no members.
void administrator::then_settle() {
  for (auto& x : machines_)
    steps_.emplace_back([this, &x] {
      if (!env_.list) {
        if (env_.time.plan.splits_bootstrap() && env_.logs[0].committed() > 2)
          ask({request_kind::finalize});
        return false;
      }
      // Without its first list, a cluster raises itself only to that level.
      if (!env_.time.plan.upgrades() && x.up()
          && x.host().snapshot().target_level == oldest_served_level) {
        ask({request_kind::finalize});
        return false;
      }
      reconcile();
      return entry_of(x) == nullptr || is_settled(x);
    });
  then([this] {
    for (auto& x : machines_)
      if (entry_of(x) == nullptr)
        x.switch_off();
  });
}

void administrator::ask(const member_request& what) {
  auto& at = failures_.anybody();
  if (!at.up() || at.threads().old_program)
    return;
  env_.time.note(at.id(), "gets member request # for node #",
                 {static_cast<std::uint64_t>(what.kind), what.node});
  *answer_ = answer::pending;
  auto done = make_reply<std::string>([to = answer_](const auto& x) {
    auto rejected = x ? !x->empty() : x.error() == errc::unavailable;
    *to = rejected ? answer::rejected : answer::maybe_accepted;
  });
  at.post([what, done](cluster::host& to) { to.change(what, done); });
}

void administrator::admit(const machine& x) {
  for (auto& log : env_.logs)
    log.exclude(x.id(), false);
}

/// Starts the listed nodes that are switched off. A repeated `replace` can have
/// hit the new disk of a node, which then needs another one.
void administrator::reconcile() {
  for (auto& x : machines_) {
    const auto* listed = entry_of(x);
    if (listed == nullptr)
      continue;
    if (listed->state == member_state::awaited
        && listed->data_uuid == x.threads().uuid()) {
      x.switch_off();
      x.threads().wipe();
      admit(x);
    }
    if (x.off())
      x.switch_on();
  }
}

const listed_member* administrator::entry_of(const machine& x) const {
  return env_.list->find(x.id());
}

} // namespace jindou::sim::nodes
