#include "storage/state/applier/checkpoint_schedule.hpp"

#include "messages/scheduling/parallel_parts.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

/// A routine change waits for at most this many times `storage.cut-age`. That
/// gives each of the 32 groups of the default its turn.
constexpr int routine_age_factor = 40;

} // namespace

checkpoint_schedule::checkpoint_schedule(std::size_t groups,
                                         std::size_t appliers, duration cut_age,
                                         duration fold_age)
    : appliers_(appliers),
      checkpoints_(groups, cut_age,
                   std::min(routine_age_factor * cut_age, fold_age)),
      compactions_(groups, fold_age),
      writing_(groups) {
  // nop
}

void checkpoint_schedule::changed(std::size_t i, time_point now,
                                  cut_scheduler::entries x) {
  const std::lock_guard guard{mutex_};
  checkpoints_.changed(i, now, x);
}

void checkpoint_schedule::must_compact(std::size_t i, fold_scheduler::load x,
                                       time_point now) {
  const std::lock_guard guard{mutex_};
  compactions_.waits(i, x, now);
}

std::optional<std::size_t> checkpoint_schedule::due_checkpoint(time_point now) {
  const std::lock_guard guard{mutex_};
  return checkpoints_.due(now, [this](std::size_t i) { return !writing_[i]; });
}

void checkpoint_schedule::checkpoint_began(std::size_t i, bool in_turn,
                                           time_point now) {
  const std::lock_guard guard{mutex_};
  writing_[i] = true;
  if (in_turn)
    checkpoints_.sealed(i, now);
  else
    checkpoints_.sealed_early(i);
}

void checkpoint_schedule::checkpoint_ended(std::size_t i) {
  const std::lock_guard guard{mutex_};
  writing_[i] = false;
}

std::optional<std::size_t>
checkpoint_schedule::claim_compaction(std::size_t applier, time_point now) {
  const std::lock_guard guard{mutex_};
  const auto i = compactions_.due(now);
  if (!i || compacting_ || writing_[*i])
    return std::nullopt;
  compacting_ = applier_of_group(*i, appliers_) == applier;
  return i;
}

void checkpoint_schedule::compaction_ended(
  std::size_t i, std::optional<std::size_t> steps_left, time_point now) {
  const std::lock_guard guard{mutex_};
  compacting_ = false;
  if (steps_left)
    compactions_.stepped(i, *steps_left, now);
}

void checkpoint_schedule::forget(std::size_t i, time_point now) {
  const std::lock_guard guard{mutex_};
  checkpoints_.sealed(i, now);
  compactions_.forget(i);
}

std::optional<checkpoint_schedule::time_point>
checkpoint_schedule::next(time_point now) {
  const std::lock_guard guard{mutex_};
  auto res = checkpoints_.next(now);
  if (const auto step = compactions_.next(); step && !compacting_)
    res = std::min(res.value_or(*step), *step);
  return res;
}

std::size_t checkpoint_schedule::changed_replicas() {
  const std::lock_guard guard{mutex_};
  return checkpoints_.active();
}

std::size_t checkpoint_schedule::under_way() {
  const std::lock_guard guard{mutex_};
  return static_cast<std::size_t>(std::ranges::count(writing_, true))
         + (compacting_ ? 1 : 0);
}

} // namespace jindou::storage
