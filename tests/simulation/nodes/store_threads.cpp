#include "tests/simulation/nodes/store_threads.hpp"

#include "messages/scheduling/parallel_parts.hpp"
#include "storage/snapshots/snapshot_sender.hpp"
#include "storage/state/rules/apply.hpp"
#include "tests/simulation/report.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>
#include <variant>

namespace jindou::sim::nodes {

namespace {

/// Returns the feature level whose store format a job needs.
feature_level level_of(const log_job& job) {
  auto res
    = job.member_list.size() != 0 ? second_feature_level : first_feature_level;
  for (const auto& x : job.append)
    res = std::max(res, level_in(x.bytes.span()).value_or(res));
  return res;
}

} // namespace

store_threads::store_threads(environment& env, node_id node, ports with)
    : env_(env),
      node_(node),
      ports_(std::move(with)),
      writer_(env.time.add([this] { write(); }, ports_.frozen_until)),
      reader_(env.time.add([this] { fetch(); }, ports_.frozen_until)),
      copier_(env.time.add([this] { copy(); }, ports_.frozen_until)),
      // An applier without a group would never run.
      appliers_(std::min<std::size_t>(env.time.plan.host.appliers,
                                      env.time.plan.groups)) {
  for (auto& x : appliers_)
    x.turn = env.time.add([this, &x] { apply(x); }, ports_.frozen_until);
  format();
}

// -- opening and closing ------------------------------------------------------

void store_threads::format() {
  auto make = env_.time.plan.stores == tier::memory ? make_memory_store
                                                    : make_sqlite_store;
  uuid_ = std::to_string(env_.time.chance.between(0, never));
  store_ = make(env_.time, node_, uuid_);
  trimmed_.assign(env_.logs.size(), 0);
  quarantined_.clear();
  store_level_ = second_feature_level;
}

void store_threads::wipe() {
  env_.time.note(node_, "has lost its disk");
  format();
  for (auto& x : env_.logs)
    x.exclude(node_, true);
}

void store_threads::ruin() {
  corrupted_ = env_.time.chance.percent(70) && store_->corrupt_last_record();
  env_.time.mark("disk lost", !corrupted_);
  if (corrupted_)
    env_.time.note(node_, "has a corrupt record");
  else
    wipe();
}

void store_threads::preset(const log_batch& batch) {
  cache_validity unused{[] { return std::int64_t{0}; }};
  require(open(unused) && store_->write(batch), "H: a new store works");
  for (const auto& job : batch.jobs)
    env_.logs[job.group].written(node_, job);
  close(false);
  store_level_ = oldest_served_level;
}

std::optional<storage::start_report>
store_threads::open(cache_validity& versions) {
  auto res = store_->open();
  if (!res) {
    failed(res.error());
    return {};
  }
  for (const auto& x : res->replicas) {
    auto group = x.row.group;
    require(x.healthy() || corrupted_ || quarantined_.contains(group),
            "I7: only corruption quarantines a replica");
    env_.time.mark("start with a quarantined replica", !x.healthy());
    if (x.healthy()) {
      quarantined_.erase(group);
      env_.logs[group].started(node_, x);
    } else {
      quarantined_.insert(group);
      env_.logs[group].quarantined(node_);
    }
  }
  versions_ = &versions;
  jobs_.assign(env_.logs.size(), 0);
  parts_.assign(env_.logs.size(), {});
  return *std::move(res);
}

void store_threads::close(bool power_lost) {
  if (env_.time.chance.percent(50))
    // The last batch may reach the disk, but the Raft host never gets the
    // result.
    write();
  versions_ = nullptr;
  batches_.clear();
  for (auto& x : appliers_)
    x.orders.clear();
  fetches_.clear();
  copies_.clear();
  store_->close(power_lost);
  store_->failing = false;
}

void store_threads::failed(const storage::error& why) {
  auto full
    = why.what == storage::fault::full && env_.time.now() < store_->full_until;
  if (!store_->failing && !full)
    violated(("I7: a store fails only with its disk; " + why.context).c_str());
  env_.time.note(node_, "ends by fault # of its store",
                 {static_cast<std::uint64_t>(why.what)});
  versions_ = nullptr;
  ports_.fatal();
}

/// Returns the code with which the store reports an error to the Raft host. An
/// error that is not temporary also ends the process.
errc store_threads::refusal_of(const storage::error& why) {
  if (!passes(why.what))
    failed(why);
  return errc::unavailable;
}

bool store_threads::quarantine(group_id group) {
  if (versions_ == nullptr || store_->failing)
    return false;
  if (auto done = store_->quarantine(group); !done) {
    refusal_of(done.error());
    return false;
  }
  env_.time.note(node_, "group # is quarantined", {group});
  quarantined_.insert(group);
  env_.logs[group].quarantined(node_);
  ports_.to_host([group](cluster::host& to) { to.set_aside(group); });
  return true;
}

void store_threads::keep_boot(std::uint64_t boot) {
  if (versions_ == nullptr)
    return;
  if (auto done = store_->keep_boot(boot); !done)
    refusal_of(done.error());
}

void store_threads::migrate(feature_level level) {
  require(!old_program || level <= oldest_served_level,
          "I13: an old release gets no data of a later level");
  store_level_ = std::max(store_level_, level);
}

storage::state* store_threads::state_of(group_id group) {
  return versions_ == nullptr || corrupted_ || quarantined_.contains(group)
           ? nullptr
           : &store_->state_of(group);
}

void store_threads::take(cluster::host_output& from) {
  auto& time = env_.time;
  if (batches_.empty() && !from.write.empty())
    begin_write();
  for (const auto& to : appliers_)
    if (std::ranges::any_of(from.apply, [&](const auto& x) {
          return &applier_of(x->group) == &to;
        }))
      time.within(time.plan.lag, to.turn);
  if (!from.fetch.empty())
    time.at(time.now() + time.chance.between(1, time.plan.job), reader_);
  if (!from.snapshots.empty())
    time.within(time.plan.job, copier_);
  for (auto& x : from.snapshots)
    copies_.push_back(std::move(x));
  for (auto& x : from.write)
    batches_.push_back(std::move(x));
  for (auto& x : from.apply)
    applier_of(x->group).orders.push_back(x);
  for (const auto& x : from.fetch)
    fetches_.push_back(x);
  require(batches_.size() <= time.plan.host.flush.in_flight_max,
          "I11: the flushes under way keep their bound");
}

// -- the log writer -----------------------------------------------------------

/// Returns true if the log writes in `batch` directly follow the last
/// successful writes. If an earlier batch has failed on a full disk, there is a
/// gap, and `batch` must fail too.
bool store_threads::follows(const log_batch& batch) const {
  auto last = jobs_;
  return std::all_of(batch.jobs.begin(), batch.jobs.end(),
                     [&](const auto& x) { return x.job == ++last[x.group]; });
}

void store_threads::begin_write() {
  auto& time = env_.time;
  if (slow_write == 0)
    time.within(time.plan.job, writer_);
  else
    time.at(time.now() + time.chance.between(slow_write / 4, slow_write),
            writer_);
}

void store_threads::write() {
  if (versions_ == nullptr || batches_.empty())
    return;
  if (env_.time.now() < writer_hangs_until)
    return env_.time.at(writer_hangs_until, writer_);
  auto batch = std::move(batches_.front());
  batches_.pop_front();
  if (!batches_.empty())
    begin_write();
  for (const auto& job : batch.jobs)
    migrate(level_of(job));
  auto done = follows(batch) ? store_->write(batch)
                             : storage::error{storage::fault::full, 0, 0, {}};
  if (!done && !passes(done.error().what)) {
    for (const auto& job : batch.jobs)
      env_.logs[job.group].write_failed(node_, job);
    return failed(done.error());
  }
  for (const auto& job : batch.jobs) {
    env_.time.mark("cut finds the disk full", !done && job.cut_from);
    if (!done)
      continue;
    jobs_[job.group] = job.job;
    env_.logs[job.group].written(node_, job);
  }
  auto res = done ? *std::move(done) : flush_result{errc::unavailable, {}, {}};
  ports_.to_host([x = std::move(res)](cluster::host& to) { to.flushed(x); });
}

// -- appliers and reader ------------------------------------------------------

store_threads::applier& store_threads::applier_of(group_id group) {
  return appliers_.at(applier_of_group(group, env_.time.plan.host.appliers));
}

void store_threads::hang_applier(group_id group, millis until) {
  auto& x = applier_of(group);
  x.hangs_until = std::max(x.hangs_until, until);
}

millis store_threads::appliers_hang_until() const {
  return std::ranges::max_element(appliers_, {}, &applier::hangs_until)
    ->hangs_until;
}

void store_threads::apply(applier& by) {
  if (env_.time.now() < by.hangs_until)
    return env_.time.at(by.hangs_until, by.turn);
  for (; versions_ != nullptr && !by.orders.empty(); by.orders.pop_front()) {
    env_.time.mark("one applier hangs, another works",
                   env_.time.now() < appliers_hang_until());
    storage::apply_progress x{by.orders.front()};
    while (!x.done())
      if (!apply_next(x))
        return;
    auto to = x.reached();
    if (supersedes(to.members, env_.list))
      env_.list = to.members;
    env_.finalized = env_.finalized || to.target_level == newest_feature_level;
    if (old_program)
      to.target_level = 0;
    env_.time.note(node_, "group # is applied up to #", {to.group, to.index});
    env_.time.mark("digest told to others", to.digest_index != 0);
    for (const auto& origin : x.order()->origins) {
      env_.time.mark("proposal committed in parts", origin.before != 0);
      if (auto answer = parts_[to.group].add(x, origin))
        env_.answered(*answer);
    }
    ports_.to_host([to](cluster::host& host) { host.applied(to); });
  }
}

bool store_threads::apply_next(storage::apply_progress& x) {
  auto group = x.order()->group;
  const auto& item = x.order()->items[x.next()];
  auto& state = store_->state_for(group, item);
  std::vector<slot_id> changed;
  auto done = storage::apply(state, item.record.span(), item.pos, changed);
  if (!done) {
    failed(done.error());
    return false;
  }
  for (auto slot : changed)
    versions_->raise(slot);
  x.note(*done, state.mark().digest);
  if (env_.logs[group].applied(node_, record::peek(item.record.span()),
                               state.mark().digest)) {
    env_.ledgers[group].applied(item.record.span(), *done);
    if (env_.applied)
      env_.applied(item.record.span());
  }
  return true;
}

/// True if the first wanted entry counts as deleted. As in a real store, only
/// entries that a state checkpoint covers are deleted.
bool store_threads::is_trimmed(const cluster::group_fetch& x) {
  auto& last = trimmed_[x.group];
  if (has_list && env_.time.chance.percent(env_.time.plan.trim)) {
    if (auto done = store_->checkpoint(x.group); !done) {
      refusal_of(done.error());
      return versions_ == nullptr;
    }
    last = std::max(last, x.need.first);
  }
  env_.time.mark("log trimmed", x.need.first <= last);
  return has_list && x.need.first <= last;
}

void store_threads::fetch() {
  for (; versions_ != nullptr && !fetches_.empty(); fetches_.pop_front()) {
    auto asked = fetches_.front();
    env_.time.mark("catch-up from the store");
    result<stored_entries> got = errc::not_found;
    if (!is_trimmed(asked)) {
      if (auto found = store_->fetch(asked))
        got = *std::move(found);
      else if (corrupted_)
        got = errc::corrupt;
      else if (found.error().what != storage::fault::not_found)
        return failed(found.error());
    }
    ports_.to_host([asked, got](cluster::host& to) { to.fetched(asked, got); });
  }
}

// -- snapshots ----------------------------------------------------------------

void store_threads::copy() {
  if (env_.time.now() < writer_hangs_until)
    return env_.time.at(writer_hangs_until, copier_);
  // Earlier requests to an applier are for the replica that may be replaced.
  for (auto& x : appliers_)
    apply(x);
  fetch();
  const snapshot_port port{
    [this](const auto& x, const auto& to) { to->answer(read_chunk(x)); },
    [this](std::uint64_t transfer) { store_->end_transfer(transfer); },
    [this](const auto& x, const auto& to) { to->answer(write_chunk(x)); },
    [this](const auto& x, const auto& to) { to->answer(install(x)); },
    [this](group_id group) { store_->discard(group); }};
  // After a fatal error, the Raft host must not learn the outcome.
  auto post = [this](host_input x) {
    if (versions_ != nullptr)
      ports_.to_host(std::move(x));
  };
  for (auto& x : std::exchange(copies_, {})) {
    // Only an installation needs an applier, which is that of its group.
    const auto* last = std::get_if<snapshot_install>(&x);
    const auto until
      = last == nullptr ? 0 : applier_of(last->group).hangs_until;
    if (env_.time.now() < until) {
      copies_.push_back(std::move(x));
      env_.time.at(until, copier_);
    } else if (versions_ != nullptr) {
      cluster::host::call_store(port, std::move(x), post);
    }
  }
}

result<snapshot_chunk> store_threads::read_chunk(const snapshot_read& x) {
  auto res = store_->read(x);
  if (res) {
    env_.time.mark("snapshot in several chunks", x.cursor != 0);
    return *std::move(res);
  }
  const auto& why = res.error();
  if (why.what == storage::fault::gone || why.what == storage::fault::not_found
      || corrupted_ || quarantined_.contains(x.group))
    return storage::snapshot_errc(why);
  return refusal_of(why);
}

result<void> store_threads::write_chunk(const snapshot_write& x) {
  migrate(x.level);
  if (auto done = store_->write_chunk(x); !done)
    return refusal_of(done.error());
  return {};
}

result<raft::restored> store_threads::install(const snapshot_install& x) {
  for (const auto& batch : batches_)
    require(std::ranges::count(batch.jobs, x.group, &log_job::group) == 0,
            "H: a snapshot is installed after the last write of its group");
  auto& log = env_.logs[x.group];
  auto done = store_->install(x);
  if (!done && !passes(done.error().what))
    log.install_failed(node_);
  if (!done)
    return refusal_of(done.error());
  log.installed(node_, *done);
  env_.time.mark("corrupt replica rebuilt", quarantined_.erase(x.group) != 0);
  jobs_[x.group] = 0;
  parts_[x.group] = {};
  versions_->raise(env_.ledgers[x.group].slot());
  // A failure right after the installation must not lose the new replica.
  env_.delicate(node_, x.group);
  return storage::restored_of(*done);
}

} // namespace jindou::sim::nodes
