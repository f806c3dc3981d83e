#include "apps/node/wiring/users/user_walks.hpp"

#include "actors/chat/groups/succession.hpp"
#include "actors/chat/threads/quote_removal.hpp"
#include "apps/node/wiring/users/job_steps.hpp"
#include "messages/basics/try.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace jindou::app {

namespace {

/// Each walk holds the journal of its group in memory, until its last step.
constexpr std::ptrdiff_t open_walks_max = 8;

/// Jobs wait this long for each other after a group, so that they can share the
/// scan of the next one. A job with more to delete does not delay them further.
constexpr std::chrono::seconds shared_scan_wait{2};

/// The limits of the steps that run at the same time.
constexpr std::size_t walk_steps_at_once = 64;
constexpr std::chrono::milliseconds walk_reading_max{4};

constexpr std::chrono::seconds walk_report_interval{1};

/// The choice of a successor must see who has left, so only one step at a time
/// changes a channel. Returns false if `taken` has a channel of `x`.
bool take_channels(const storage::removal_step& x,
                   std::set<channel_key>& taken) {
  if (std::ranges::any_of(x.changes, [&taken](const auto& one) {
        return taken.contains(one.channel);
      }))
    return false;
  for (const auto& one : x.changes)
    taken.insert(one.channel);
  return true;
}

} // namespace

void user_walks::add(const erasure_job_ptr& job, group_id group,
                     std::unique_ptr<storage::user_removal> removal) {
  const auto now = context_.now();
  walks_.emplace(job->name, walk{job, group, job->part_of(group),
                                 std::move(removal), now, now});
}

bool user_walks::is_recent(const walk& x) const {
  return context_.now() < x.added + shared_scan_wait;
}

/// A walk that has not begun holds the places that its scan has found.
bool user_walks::delays_scans() const {
  return std::ranges::any_of(walks_, [this](const auto& x) {
    return (x.second.removal && !x.second.has_begun) || is_recent(x.second);
  });
}

void user_walks::drop_obsolete() {
  std::erase_if(walks_, [this](const auto& named) {
    const auto& x = named.second;
    const auto job = rounds_.find(named.first);
    return x.is_cancelled || !job || !x.belongs_to(*job)
           || !leads_group(context_, x.group);
  });
}

// -- removing -----------------------------------------------------------------

actors::waiting<std::optional<user_walks::clock::time_point>>
user_walks::remove_some() {
  const auto began = context_.now();
  if (began < remove_at_)
    co_return remove_at_;
  drop_obsolete();
  storage::removal_step sum;
  const auto chosen = choose_steps(sum);
  if (chosen.empty())
    co_return std::nullopt;
  const auto pause = pause_after(sum, context_.now() - began, options_);
  const auto run = [&](std::size_t i) { return run_step(*chosen[i]); };
  const auto done
    = co_await run_in_waves(context_, chosen.size(), walk_steps_at_once, run);
  for (std::size_t i = 0; i < chosen.size(); ++i)
    if (!done[i])
      failures_.note(*chosen[i]->job, to_string(done[i].error()));
  remove_at_ = context_.now() + pause;
  co_return remove_at_;
}

/// Returns the unfinished walks in the order of their turns.
std::vector<user_walks::walk*> user_walks::ready_walks() {
  std::vector<walk*> res;
  for (auto& [name, x] : walks_)
    if (!x.is_finished() && !failures_.delays(*x.job))
      res.push_back(&x);
  std::ranges::rotate(
    res, std::ranges::upper_bound(res, last_, {},
                                  [](auto* x) { return x->job->name; }));
  return res;
}

/// Returns walks that have a step. `sum` counts their rows.
std::vector<user_walks::walk*>
user_walks::choose_steps(storage::removal_step& sum) {
  const auto is_open = [](const walk& x) { return x.has_begun && x.removal; };
  auto open = std::ranges::count_if(
    walks_, [&](const auto& x) { return is_open(x.second); });
  const auto end = context_.now() + walk_reading_max;
  std::set<channel_key> taken;
  std::vector<walk*> res;
  std::size_t turns = 0;
  for (auto* x : ready_walks()) {
    const auto is_new = !x->has_begun;
    if (is_new && open >= open_walks_max)
      continue;
    last_ = x->job->name;
    read_step(*x);
    open += is_new && is_open(*x) ? 1 : 0;
    if (x->step && take_channels(*x->step, taken)) {
      sum.rows += x->step->rows;
      res.push_back(x);
    }
    if (++turns == walk_steps_at_once || sum.is_full() || context_.now() >= end)
      break;
  }
  return res;
}

void user_walks::read_step(walk& x) {
  if (x.step)
    return;
  x.has_begun = true;
  auto next = x.removal->step();
  if (!next) {
    failures_.note(*x.job, next.error().context);
    x.is_cancelled = true;
    return;
  }
  x.step = *std::move(next);
  if (!x.removal->busy())
    x.removal = nullptr;
}

user_walks::outcome user_walks::run_step(walk& x) {
  if (x.step->commands.empty() && x.step->changes.empty()) {
    x.step.reset();
    co_return result<void>{};
  }
  // With an old copy of the job, this node could erase a new user of that uid.
  const fetch_named_values query{x.job->name, x.job->home, {}};
  CO_TRY(values, co_await context_.call().read_local(query));
  const auto stored = erasure_jobs_in(values);
  x.is_cancelled = stored.empty() || !x.belongs_to(stored.front());
  if (x.is_cancelled)
    co_return result<void>{};
  CO_TRY(co_await carry_out(x));
  x.step.reset();
  if (!x.removal || context_.now() < x.reported + walk_report_interval)
    co_return result<void>{};
  x.reported = context_.now();
  const std::vector progress{x.job->progress(x.group, x.part)};
  co_return co_await write_job_values(context_, x.job->home, progress);
}

/// Removes from `x.step` what is applied, so that a retry does only the rest.
user_walks::outcome user_walks::carry_out(walk& x) {
  const auto before = x.part.counts.messages;
  auto count = [&x](const auto& commands, const auto& results) {
    for (std::size_t i = 0; i < std::min(commands.size(), results.size()); ++i)
      x.part.count(commands[i], results[i]);
  };
  // This comes first, because the commands can delete the role of the owner.
  for (const auto& one : x.step->changes) {
    auto call = context_.call();
    CO_TRY(
      co_await actors::prepare_succession(call, one.channel, one.commands));
  }
  if (auto& commands = x.step->commands; !commands.empty()) {
    CO_TRY(done, co_await context_.call().propose(data_owner::group(x.group),
                                                  commands));
    count(commands, done);
    commands.clear();
  }
  options_.counters->add(counter::messages_deleted,
                         x.part.counts.messages - before);
  for (auto& all = x.step->changes; !all.empty(); all.pop_back()) {
    // The actor of the channel changes its flags and lists.
    channel_order order{
      all.back().channel, event_type::channel_update, all.back().commands, {}};
    CO_TRY(done, co_await context_.call().ask_channel(std::move(order)));
    count(all.back().commands, done);
  }
  co_return result<void>{};
}

// -- the end of a round -------------------------------------------------------

/// The walks of a group end together. They then wait for as few disk flushes as
/// one.
actors::waiting<bool> user_walks::end_finished() {
  drop_obsolete();
  std::map<group_id, std::vector<walk*>> finished;
  std::set<group_id> ends_soon;
  for (auto& [name, x] : walks_) {
    if (!x.is_finished() && is_recent(x))
      ends_soon.insert(x.group);
    else if (x.is_finished() && !failures_.delays(*x.job))
      finished[x.group].push_back(&x);
  }
  std::erase_if(finished,
                [&](const auto& x) { return ends_soon.contains(x.first); });
  auto res = false;
  for (const auto& [group, all] : finished) {
    const auto is_hidden = co_await publish(group, all);
    res = res || (is_hidden && *is_hidden);
    for (const auto* x : all) {
      if (const auto job = x->job; !is_hidden) {
        failures_.note(*job, to_string(is_hidden.error()));
      } else if (*is_hidden) {
        rounds_.finish(job->name, group, x->part);
        walks_.erase(job->name);
      }
    }
  }
  co_return res;
}

/// Returns true when no node shows what the walks have removed.
actors::waiting<result<bool>>
user_walks::publish(group_id group, const std::vector<walk*>& all) {
  // The user's texts are hidden only when no reply quotes them.
  CO_TRY(left, co_await actors::remove_some_quotes(context_.call(), group));
  if (left != 0)
    co_return false;
  auto changed = false;
  auto first_round = false;
  for (const auto* x : all) {
    changed = changed || x->part.changed_in == x->part.rounds + 1;
    first_round = first_round || x->part.rounds == 0;
  }
  // Even a group without rows of the user can have log entries with its data.
  const std::vector trim{storage::trim_request()};
  if (changed || first_round)
    CO_TRY(co_await write_job_values(context_, group, trim));
  auto call = context_.call();
  if (changed)
    call.note_change(data_owner::group(group));
  CO_TRY(co_await call.wait_until_visible());
  co_return true;
}

} // namespace jindou::app
