#include "tests/simulation/nodes/store_threads.hpp"

#include "storage/state/rules/apply.hpp"
#include "tests/simulation/report.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace jindou::sim::nodes {

store_threads::store_threads(environment& env, node_id node, ports with)
    : env_(env),
      node_(node),
      ports_(std::move(with)),
      writer_(env.time.add([this] { write(); }, ports_.frozen_until)),
      applier_(env.time.add([this] { apply(); }, ports_.frozen_until)),
      reader_(env.time.add([this] { fetch(); }, ports_.frozen_until)) {
  format();
}

// -- opening and closing ------------------------------------------------------

void store_threads::format() {
  auto make = env_.time.plan.stores == tier::memory ? make_memory_store
                                                    : make_sqlite_store;
  store_ = make(env_.time, node_,
                std::to_string(env_.time.chance.between(0, never)));
}

void store_threads::ruin() {
  corrupted_ = env_.time.chance.percent(70) && store_->corrupt_last_record();
  replaced_ = !corrupted_;
  env_.time.note(node_,
                 corrupted_ ? "has a damaged record" : "has lost its disk");
  env_.time.mark("disk lost", replaced_);
  if (replaced_)
    format();
}

std::optional<storage::start_report>
store_threads::open(cache_validity& versions) {
  auto res = store_->open();
  if (!res) {
    failed(res.error());
    return {};
  }
  for (const auto& x : res->replicas) {
    require(x.healthy() || corrupted_, "I7: only damage sets a replica aside");
    env_.time.mark("replica set aside", !x.healthy());
    if (x.healthy() && !replaced_)
      env_.logs[x.row.group].started(node_, x);
    else
      env_.logs[x.row.group].retired(node_);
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
  orders_.clear();
  fetches_.clear();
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

storage::state* store_threads::state_of(group_id group) {
  return versions_ == nullptr || corrupted_ ? nullptr
                                            : &store_->state_of(group);
}

void store_threads::take(cluster::host_output& from) {
  auto& time = env_.time;
  if (batches_.empty() && !from.write.empty())
    time.within(time.plan.job, writer_);
  if (!from.apply.empty())
    time.within(time.plan.lag, applier_);
  if (!from.fetch.empty())
    time.at(time.now() + time.chance.between(1, time.plan.job), reader_);
  for (auto& x : from.write)
    batches_.push_back(std::move(x));
  for (auto& x : from.apply)
    orders_.push_back(std::move(x));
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

void store_threads::write() {
  if (versions_ == nullptr || batches_.empty())
    return;
  if (env_.time.now() < writer_hangs_until)
    return env_.time.at(writer_hangs_until, writer_);
  auto batch = std::move(batches_.front());
  batches_.pop_front();
  if (!batches_.empty())
    env_.time.within(env_.time.plan.job, writer_);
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

// -- applier and reader -------------------------------------------------------

void store_threads::apply() {
  if (env_.time.now() < applier_hangs_until)
    return env_.time.at(applier_hangs_until, applier_);
  for (; versions_ != nullptr && !orders_.empty(); orders_.pop_front()) {
    storage::apply_progress x{orders_.front()};
    while (!x.done())
      if (!apply_next(x))
        return;
    auto to = x.reached();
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
                               state.mark().digest))
    env_.ledgers[group].applied(item.record.span(), *done);
  return true;
}

void store_threads::fetch() {
  for (; versions_ != nullptr && !fetches_.empty(); fetches_.pop_front()) {
    auto asked = fetches_.front();
    env_.time.mark("catch-up from the store");
    auto found = store_->fetch(asked);
    if (!found && !corrupted_)
      return failed(found.error());
    auto got
      = found ? result<stored_entries>{*std::move(found)} : errc::corrupt;
    ports_.to_host([asked, got](cluster::host& to) { to.fetched(asked, got); });
  }
}

} // namespace jindou::sim::nodes
