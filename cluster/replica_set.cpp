#include "cluster/replica_set.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/mutant.hpp"
#include "messages/catalog/command_traits.hpp"

#include <algorithm>
#include <bitset>
#include <utility>

namespace jindou::cluster {

replica_set::replica_set(const host_limits& limits,
                         std::shared_ptr<id_generator> ids, bool with_peers)
    : limits_(limits), ids_(std::move(ids)), queue_(limits.flush, with_peers) {
  // nop
}

hosted_replica& replica_set::add(restored_group from, raft::timeouts ticks,
                                 std::uint64_t seed) {
  auto group = from.state.group;
  raft::config cfg{group, from.state.self, limits_.core, ticks, seed};
  if (slots_.size() <= group)
    slots_.resize(group + 1);
  auto replaces = find(group) != nullptr;
  if (replaces)
    remove(*find(group));
  auto& x = slots_[group].replica;
  x = std::make_unique<hosted_replica>(cfg, std::move(from));
  x->from_snapshot = replaces;
  all_.push_back(x.get());
  touch(*x);
  return *x;
}

void replica_set::remove(hosted_replica& x) {
  // The quarantine takes the replica's entries out of the node's totals.
  quarantine(x);
  --quarantined_;
  std::erase(all_, &x);
  std::erase(touched_, &x);
  slots_[x.group()] = {};
}

bool is_essential(const propose& what) {
  std::size_t start = 0;
  return !what.for_message && std::ranges::all_of(what.ends, [&](auto end) {
    const auto rec = byte_span{*what.block}.subspan(std::exchange(start, end));
    return command::traits_of(command::op{record::peek(rec).op}).is_essential;
  });
}

errc replica_set::obstacle_to(const propose& what) const {
  if (!store_full() || (store_writes() && is_essential(what)))
    return errc::none;
  // With ample space, another program holds the lock of the store.
  return disk_ == disk_state::ample ? errc::unavailable : errc::disk_full;
}

void replica_set::append(hosted_replica& to, const mutable_block& block,
                         std::span<const std::uint32_t> ends,
                         std::uint64_t wall) {
  const auto& jobs = to.core.shared().jobs();
  if (jobs.open_entries() + ends.size() > limits_.round_entries_max
      || jobs.open_bytes() + block->size() > limits_.round_bytes_max)
    drain(to);
  to.append(block, ends, *ids_, wall);
  touch(to);
}

/// Marks the replica for the next `pump`, and updates the node's totals of
/// unapplied entries and bytes. The totals can also shrink, through unsigned
/// wraparound. A quarantined replica counts as 0, so that it does not block
/// other groups.
void replica_set::touch(hosted_replica& x) {
  auto& counted = slots_[x.group()];
  auto entries = x.quarantined ? 0 : x.core.last() - x.core.applied_index();
  auto bytes = x.quarantined ? 0 : x.core.shared().log().unapplied_bytes();
  unapplied_entries_ += entries - std::exchange(counted.entries, entries);
  unapplied_bytes_ += bytes - std::exchange(counted.bytes, bytes);
  if (!std::exchange(counted.touched, true))
    touched_.push_back(&x);
}

void replica_set::pump(std::size_t first) {
  for (std::size_t i = 0; i < touched_.size(); ++i) {
    auto& x = *touched_[(first + i) % touched_.size()];
    drain(x);
    slots_[x.group()].touched = false;
  }
  touched_.clear();
  while (auto batch = queue_.next())
    out_.write.push_back(std::move(*batch));
}

void replica_set::drain(hosted_replica& x) {
  if (observer_ != nullptr)
    observer_->before_take(x);
  auto got = x.core.take();
  if (observer_ != nullptr)
    observer_->after_take(x, got);
  for (auto& job : got.persist)
    queue_.add(std::move(job));
  if (got.apply.first != 0) {
    auto request = x.apply_request(got.apply);
    if (observer_ == nullptr || observer_->on_apply_request(x, *request))
      out_.apply.push_back(std::move(request));
  }
  for (const auto& e : got.events)
    out_.events.push_back({x.group(), e});
}

// -- log writer ---------------------------------------------------------------

void replica_set::flushed(const flush_result& result) {
  writer_silence_ = 0;
  if (result.error != errc::none) {
    ticks_to_retry_ = limits_.retry_ticks;
    queue_.failed();
    return;
  }
  for (const auto& x : result.finished)
    if (x.group < slots_.size())
      slots_[x.group].finished = std::max(slots_[x.group].finished, x.job);
  for (const auto& run : result.placed) {
    auto to = find(run.group);
    JINDOU_ASSERT(to != nullptr);
    to->placed(run);
  }
  for (const auto& x : queue_.succeeded()) {
    auto to = find(x.job.group);
    JINDOU_ASSERT(x.job.job <= slots_[x.job.group].finished);
    // The jobs of a group finish in order.
    JINDOU_ASSERT(x.job.job == to->core.shared().jobs().persisted() + 1);
    to->core.persisted(x.job.job);
    touch(*to);
  }
  if (queue_.full())
    hand_over_again(); // The disk accepted a batch, so retry the next one now.
}

void replica_set::hand_over_again() {
  auto notes = queue_.again();
  if (!notes)
    return;
  log_batch batch;
  for (auto& [job, first, count] : *notes) {
    JINDOU_MUTANT_POINT("flush-again-without-cut", job.cut_from.reset();
                        job.append.clear());
    for (auto i = job.append.size(); i < count; ++i)
      job.append.push_back(find(job.group)->core.entry_at(first + i));
    for (const auto& x : job.append)
      batch.bytes += x.bytes.size();
    batch.entries += count;
    batch.jobs.push_back(std::move(job));
  }
  out_.write.push_back(std::move(batch));
}

void replica_set::tick() {
  for (auto x : all_)
    touch(*x);
  std::bitset<parallel_parts_max> applying;
  for (const auto* x : all_)
    if (x->applying())
      applying.set(applier_of_group(x->group(), limits_.appliers));
  for (std::size_t i = 0; i < limits_.appliers; ++i)
    applier_silence_.at(i) = applying[i] ? applier_silence_.at(i) + 1 : 0;
  if (queue_.in_flight() > 0) {
    ++writer_silence_;
  } else if (queue_.full() && ticks_to_retry_-- == 0) {
    ticks_to_retry_ = limits_.retry_ticks;
    hand_over_again();
  }
}

// -- applier ------------------------------------------------------------------

void replica_set::applied(group_id group, raft::log_index index) {
  auto x = find(group);
  JINDOU_ASSERT(x != nullptr);
  applier_silence_.at(applier_of_group(group, limits_.appliers)) = 0;
  x->applied(index);
  if (slots_[group].led != x->core.term() && !x->quarantined
      && x->core.read_index())
    begin_lead(*x);
  touch(*x);
}

/// Called when the replica `x` has become leader and has committed the no-op
/// entry of its term. Appends the entries that give the group the configured
/// duplicate window (the limits for detecting retried messages) and feature
/// level, if it has other ones.
void replica_set::begin_lead(hosted_replica& x) {
  if (std::exchange(slots_[x.group()].led, x.core.term()) == 0)
    ++led_;
  if (limits_.window && *limits_.window != x.window)
    append_own(x, record_of(*limits_.window));
  raise_level(x, limits_.level);
}

void replica_set::raise_level(hosted_replica& x, feature_level level) {
  std::pair raise{x.core.term(), level};
  if (x.level < level && x.raised != raise
      && append_own(x, level_record(level)))
    x.raised = raise;
}

bool replica_set::append_own(hosted_replica& x, byte_vector record) {
  auto end = static_cast<std::uint32_t>(record.size());
  if (x.core.admits(x.core.term(), end) != raft::refused::no)
    return false;
  x.append(std::make_shared<byte_vector>(std::move(record)), {&end, 1}, *ids_,
           x.core.shared().log_time());
  touch(x);
  return true;
}

void replica_set::quarantine(hosted_replica& x) {
  if (std::exchange(x.quarantined, true))
    return;
  ++quarantined_;
  if (slots_[x.group()].led != 0)
    --led_;
  // The entries of a quarantined replica will never be applied, so remove them
  // from the totals of unapplied entries.
  touch(x);
}

} // namespace jindou::cluster
