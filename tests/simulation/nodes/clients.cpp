#include "tests/simulation/nodes/clients.hpp"

#include "messages/basics/mutant.hpp"
#include "tests/simulation/report.hpp"

#include <algorithm>
#include <memory>

namespace jindou::sim::nodes {

namespace {

/// The longest time that a client waits for a response. The extra 600 ms allow
/// for a slow clock, one tick and the queues between threads.
constexpr millis patience = cluster::request_deadline_ms + 600;

propose_ptr empty_proposal(group_id group) {
  auto res = std::make_shared<propose>();
  res->group = group;
  res->block = std::make_shared<byte_vector>();
  return res;
}

} // namespace

clients::clients(environment& env, std::deque<machine>& machines)
    : env_(env), machines_(machines), act_(env.time.add([this] { act(); })) {
  views_.fill(std::vector<cached_view>(env.time.plan.groups));
  env.answered = [this](const applied_batch& x) { on_answer(x); };
  env.ended = [this](node_id node) { on_end(node); };
  env.turned = [this](node_id node) {
    for (group_id g = 0; g < env_.time.plan.groups; ++g)
      use_view(machines_[node - 1], g);
  };
  env.time.within(env.time.plan.call_gap, act_);
}

bool clients::idle() const {
  return std::all_of(open_.begin(), open_.end(), [](const auto& x) {
    return x.second.at->threads().appliers_hang_until() == never;
  });
}

bool clients::sending() const {
  return std::any_of(open_.begin(), open_.end(),
                     [](const auto& x) { return !x.second.messages.empty(); });
}

// -- requests -----------------------------------------------------------------

void clients::act() {
  auto& chance = env_.time.chance;
  const auto& plan = env_.time.plan;
  // Requests come in bursts, so that several share a proposal queue or a frame.
  env_.time.within(chance.percent(25) ? 3 : plan.call_gap, act_);
  auto& at = machines_[chance.between(0, machines_.size() - 1)];
  auto group = static_cast<group_id>(chance.between(0, plan.groups - 1));
  if (!active || !at.listens() || (strict && !at.ready() && !at.stopping()))
    return;
  if (plan.revises && env_.ledgers[group].can_revise() && chance.percent(35))
    return revise(at, group);
  if (plan.upgrades() && chance.percent(10))
    return try_newest_command(at, group);
  if (chance.percent(25))
    return change(at, group);
  if (chance.percent(20))
    return read(at, group);
  if (!again_.empty() && chance.percent(40)) {
    submit(at, again_.front().group, std::move(again_.front().messages));
    return again_.pop_front();
  }
  std::vector<std::size_t> messages(chance.between(1, plan.burst));
  for (auto& x : messages)
    x = env_.ledgers[group].compose();
  // Simulate a client that retries early or whose SENDACK is lost.
  if (chance.percent(25))
    again_.push_back({.group = group, .messages = messages});
  submit(at, group, std::move(messages));
}

void clients::send(machine& at, group_id group) {
  submit(at, group, {env_.ledgers[group].compose()});
}

void clients::submit(machine& at, group_id group,
                     std::vector<std::size_t> messages) {
  auto what = empty_proposal(group);
  call x{&at, group, env_.time.now(), {}, std::move(messages)};
  for (auto message : x.messages) {
    x.attempts.push_back(
      env_.ledgers[group].send(at.id(), message, *what->block));
    what->ends.push_back(static_cast<std::uint32_t>(what->block->size()));
  }
  propose(std::move(x), what);
}

void clients::change(machine& at, group_id group) {
  auto what = empty_proposal(group);
  auto attempt = env_.ledgers[group].change(
    at.id(), env_.time.chance.percent(75), *what->block);
  what->ends.push_back(static_cast<std::uint32_t>(what->block->size()));
  propose({&at, group, env_.time.now(), {attempt}}, what);
}

void clients::revise(machine& at, group_id group) {
  auto what = empty_proposal(group);
  auto attempt = env_.ledgers[group].revise(at.id(), *what->block);
  what->ends.push_back(static_cast<std::uint32_t>(what->block->size()));
  propose({&at, group, env_.time.now(), {attempt}}, what);
}

/// Proposes the command at any time, as a caller does that knows nothing of
/// feature levels.
void clients::try_newest_command(machine& at, group_id group) {
  auto what = empty_proposal(group);
  call x{&at, group, env_.time.now()};
  x.attempts = {env_.ledgers[group].newest_command(at.id(), *what->block)};
  x.needs_level = true;
  what->ends.push_back(static_cast<std::uint32_t>(what->block->size()));
  propose(std::move(x), what);
}

void clients::propose(call x, const propose_ptr& what) {
  what->request = ++requests_;
  env_.time.note(x.at->id(), "group # gets call #: # messages, attempt #",
                 {x.group, requests_, x.messages.size(), x.attempts.front()});
  x.at->post([what](cluster::host& to) { to.enqueue(what); });
  open_.emplace(requests_, std::move(x));
}

void clients::read(machine& at, group_id group) {
  auto& book = env_.ledgers[group];
  await(at, group, false,
        [&at, &book, last = book.last_acknowledged()](storage::state& x) {
          if (auto done = book.read(x, last, last); !done)
            at.threads().failed(done.error());
        });
}

void clients::await(machine& at, group_id group, bool visible,
                    std::function<void(storage::state&)> then) {
  auto request = ++requests_;
  // On a single node, a client can only know entries that this node has
  // applied. The barrier therefore does not have to cover all commits.
  auto commit = env_.time.plan.nodes > 1 ? env_.logs[group].committed() : 0;
  env_.time.note(at.id(), "group # gets call #: a barrier at #, in force #",
                 {group, request, commit, visible});
  open_.emplace(request, call{&at, group, env_.time.now()});
  auto answer = make_reply<void>(
    [this, request, commit, next = std::move(then)](result<void> done) {
      if (!done && done.error() == errc::lost)
        // The node's process has ended, so no response is expected. If the
        // reply was lost for another reason, the request stays open and the
        // test fails (rule L2: every request gets a response).
        return;
      auto x = finish(request, done ? errc::none : done.error());
      auto state = x.at->threads().state_of(x.group);
      if (!done || state == nullptr)
        return;
      require(state->mark().applied >= commit,
              "I10: a barrier covers all that was committed before it");
      next(*state);
    });
  barrier x{{group}, visible, answer};
  if (env_.time.chance.percent(20))
    for (group_id g = 0; g < group; ++g)
      x.groups.push_back(g);
  at.post([x](cluster::host& to) { to.await(x); });
}

// -- responses ----------------------------------------------------------------

clients::call clients::finish(std::uint64_t request, errc error) {
  auto found = open_.extract(request);
  require(!found.empty(), "L2: a call is answered once");
  auto& x = found.mapped();
  env_.time.note(x.at->id(), "answers call # with error #",
                 {request, static_cast<std::uint64_t>(error)});
  env_.time.mark("outcome unknown", error == errc::unknown);
  env_.time.mark("line full", error == errc::busy);
  env_.time.mark("command waits for its level", error == errc::needs_upgrade);
  auto since = std::max(
    {x.since, x.at->frozen_until, x.at->threads().appliers_hang_until()});
  // The Raft host of a single node has no deadlines. Its callers enforce them.
  require(env_.time.now() <= since + patience || env_.time.plan.nodes == 1,
          "L2: a call is answered by its deadline");
  require(error == errc::none || !strict || x.at->broken || x.needs_level,
          "L2: calls succeed while a majority is well");
  note_time(*x.at, x.since);
  return std::move(x);
}

void clients::note_time(const machine& at, millis since) {
  if (!at.broken)
    longest = std::max(longest, env_.time.now() - since);
}

void clients::on_answer(const applied_batch& response) {
  auto x = finish(response.request, response.error);
  auto& book = env_.ledgers[x.group];
  if (response.error != errc::none) {
    for (auto attempt : x.attempts)
      if (response.error != errc::unknown)
        book.refused(attempt);
    if (!x.messages.empty())
      again_.push_back(std::move(x));
    return;
  }
  require(response.results.size() == x.attempts.size(),
          "V1: an answer covers its whole proposal");
  for (std::size_t i = 0; i < x.attempts.size(); ++i)
    book.acknowledged(x.attempts[i], response.results[i]);
  acknowledged += x.messages.size();
  if (x.messages.empty())
    enforce(x, response.results.front());
}

void clients::enforce(const call& x,
                      [[maybe_unused]] const command::applied& result) {
  auto answer = [this, group = x.group, attempt = x.attempts.front()] {
    env_.ledgers[group].visible(attempt);
    for (auto& m : machines_)
      use_view(m, group);
  };
  JINDOU_MUTANT_POINT("no-effect-at-once",
                      if (result.changed == 0) return answer());
  await(*x.at, x.group, true,
        [this, answer, at = x.at, since = x.since](storage::state&) {
          note_time(*at, since);
          answer();
        });
}

void clients::on_end(node_id node) {
  std::fill(views_[node].begin(), views_[node].end(), cached_view{});
  std::erase_if(open_, [&](const auto& x) {
    if (x.second.at->id() == node && !x.second.messages.empty())
      again_.push_back(x.second);
    return x.second.at->id() == node;
  });
}

/// Checks that a node never uses a stale cached copy (view) of the group's
/// channel (rule V11). To cover every moment of possible use, the check runs
/// whenever a channel change completes or a node may have gained a read lease.
/// It also runs for a paused process, because user actors may resume before the
/// Raft host does.
void clients::use_view(machine& at, group_id group) {
  const auto& book = env_.ledgers[group];
  auto& view = views_[at.id()][group];
  if (view.index >= book.view_required())
    return;
  auto state = at.threads().state_of(group);
  if (state == nullptr || !at.listens()
      || !at.cache_validity().has_read_lease(group))
    return;
  auto version = at.cache_validity().version_of(book.slot());
  if (view.version != version) {
    auto found = book.view_of(*state);
    if (!found)
      return at.threads().failed(found.error());
    view = {version, *found};
  }
  env_.time.note(at.id(), "group # is seen as of #", {group, view.index});
  require(view.index >= book.view_required(),
          "V11: no view is older than an answered change");
}

} // namespace jindou::sim::nodes
