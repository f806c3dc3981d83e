#include "storage/state/applier/applier_checkpoints.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <algorithm>
#include <memory>
#include <utility>

namespace jindou::storage {

namespace {

// A replica gets a state checkpoint immediately when its unsaved rows or
// messages reach a lower limit, such as `rows_due`. At an upper limit, such as
// `rows_max`, it stops applying entries until its previous state checkpoint is
// durable. A state checkpoint blocks the applier and the log writer (5 ms for
// 65,000 messages), and so delays all clients. That is why state checkpoints
// are small and frequent.
constexpr std::size_t rows_due = 256;
constexpr std::size_t rows_max = 512;
constexpr std::size_t messages_due = 1 << 12;
constexpr std::size_t messages_max = 1 << 18;

/// Routine changes get this many times the rows. Marks change the same few
/// pages again and again, so their cost falls with the rows per checkpoint.
constexpr std::size_t routine_rows_factor = 4;

/// A routine change waits for at most this many times `storage.cut-age`. That
/// gives each of the 32 groups of the default its turn.
constexpr int routine_age_factor = 40;

/// A journal of this size is compacted without pauses. A start replays all
/// journals, which takes up to 55 ms for each MiB.
constexpr std::size_t journal_bytes_due = 512 << 10;

} // namespace

void applier_checkpoints::start() {
  const auto& chosen = options_.config->storage;
  // Snapshots can add the replicas that were corrupt at the start.
  auto groups = options_.report->replicas.size();
  checkpoints_ = cut_scheduler{
    groups, chosen.cut_age,
    std::min(routine_age_factor * chosen.cut_age, chosen.fold_age)};
  compactions_ = fold_scheduler{groups, chosen.fold_age};
  plan_tick();
}

void applier_checkpoints::changed(std::size_t i, std::size_t bytes) {
  checkpoints_.changed(i, self_->clock().now(),
                       {replicas_[i].is_awaited(), bytes});
}

void applier_checkpoints::schedule_compaction(std::size_t i) {
  auto& x = replicas_[i].fold();
  compactions_.waits(
    i,
    {x.waiting() + (x.active() ? 1 : 0),
     x.left().journal_bytes >= journal_bytes_due || x.must_erase()},
    self_->clock().now());
}

bool applier_checkpoints::state_checkpoint_if_due(std::size_t i) {
  auto& x = replicas_[i];
  auto rows = x.open_rows() / (x.is_awaited() ? 1 : routine_rows_factor);
  auto messages = x.channels().open_messages();
  if (rows < rows_due && messages < messages_due)
    return true;
  if (x.cut_under_way())
    return rows < rows_max && messages < messages_max;
  seal_state_checkpoint(i, false);
  return true;
}

void applier_checkpoints::final_state_checkpoint(std::size_t i) {
  if (can_checkpoint(i) && replicas_[i].loaded() && replicas_[i].changed())
    seal_state_checkpoint(i, true);
}

/// Collects the unsaved changes of the replica `i` and sends them to the log
/// writer as a state checkpoint. `by_age` is true for a regular checkpoint, and
/// false for an early one that many changes have caused. An early one does not
/// delay the checkpoints of the other replicas.
void applier_checkpoints::seal_state_checkpoint(std::size_t i, bool by_age) {
  hand_over(i, replicas_[i].seal());
  if (by_age)
    checkpoints_.sealed(i, self_->clock().now());
  else
    checkpoints_.sealed_early(i);
}

void applier_checkpoints::seal_compaction_step(std::size_t i) {
  auto& x = replicas_[i];
  if (!x.fold().active())
    x.begin_fold();
  hand_over(i, x.next_fold_step());
  compaction_under_way_ = true;
}

void applier_checkpoints::hand_over(std::size_t i, state_change&& x) {
  auto work = std::make_shared<cut_work>();
  static_cast<state_change&>(*work) = std::move(x);
  work->number = next_number_++;
  work->from = static_cast<applier_actor>(self_);
  under_way_.emplace(work.get(), i);
  self_->send(options_.writer, cut_work_ptr{std::move(work)});
}

std::optional<std::size_t>
applier_checkpoints::on_durable(const cut_work& work) {
  // The log writer confirms that it has marked a corrupt replica as
  // quarantined. Another actor may have requested this.
  if (work.what == state_change::kind::aside) {
    auto i = replicas_.find(work.group);
    if (i && replicas_.take_out(*i))
      forget(*i);
    return i;
  }
  auto found = under_way_.find(&work);
  if (found == under_way_.end())
    return std::nullopt;
  auto i = found->second;
  under_way_.erase(found);
  auto& x = replicas_[i];
  auto now = self_->clock().now();
  x.done(work.what);
  auto compacted = work.what == state_change::kind::fold;
  if (compacted)
    compaction_under_way_ = false;
  if (replicas_.broken(i))
    // A corrupt replica is not scheduled for journal compaction again.
    return i;
  if (compacted)
    compactions_.stepped(i, x.fold().active() ? x.fold().steps_left() : 0, now);
  schedule_compaction(i);
  // If it is time for a journal compaction step, start it now. Waiting entries
  // may trigger the next state checkpoint at once, which would block the step.
  compact_if_due(self_->clock().now());
  return i;
}

void applier_checkpoints::on_tick() {
  if (replicas_.dead())
    return;
  auto now = self_->clock().now();
  // Forget the scheduled timer only if its time has come. An earlier tick has
  // another source, so the timer is still pending.
  if (next_tick_ && *next_tick_ <= now)
    next_tick_.reset();
  if (next_to_load_ < replicas_.size())
    load_next();
  auto may = [this](std::size_t i) { return can_checkpoint(i); };
  if (auto i = checkpoints_.due(now, may))
    seal_state_checkpoint(*i, true);
  compact_if_due(now);
  plan_tick();
}

/// Starts the next step of journal compaction if its time has come. The step
/// must build on state that is already on disk, so it waits while a state
/// checkpoint of the replica is being written.
void applier_checkpoints::compact_if_due(clock_type::time_point now) {
  if (auto i = compactions_.due(now);
      i && !compaction_under_way_ && can_checkpoint(*i))
    seal_compaction_step(*i);
}

bool applier_checkpoints::can_checkpoint(std::size_t i) const {
  return !replicas_.broken(i) && !replicas_[i].cut_under_way();
}

/// Loads the next replica in the background. A replica that gets a request
/// earlier is loaded on demand.
void applier_checkpoints::load_next() {
  auto i = next_to_load_++;
  if (replicas_.usable(i))
    schedule_compaction(i);
}

void applier_checkpoints::plan_tick() {
  auto now = self_->clock().now();
  // A journal compaction may be waiting for a state checkpoint to finish. It is
  // enough to check for that at this interval. A tick starts at most one state
  // checkpoint, so more replicas need more ticks.
  auto ticks
    = static_cast<int>(std::clamp<std::size_t>(replicas_.size(), 32, 64));
  auto soon = now + options_.config->storage.cut_age / ticks;
  auto at = checkpoints_.next(now);
  if (auto step = compactions_.next(); step && !compaction_under_way_)
    at = std::min(at.value_or(*step), *step);
  if (at)
    at = std::max(*at, soon);
  if (next_to_load_ < replicas_.size())
    at = now;
  if (!at || (next_tick_ && *next_tick_ <= *at))
    return;
  next_tick_ = *at;
  self_->delayed_send(static_cast<applier_actor>(self_), *at - now,
                      atom::tick::value);
}

void applier_checkpoints::quarantine(std::size_t i) {
  forget(i);
  auto work = std::make_shared<cut_work>();
  work->what = state_change::kind::aside;
  work->rep = replicas_[i].rep();
  work->group = replicas_[i].group();
  work->from = static_cast<applier_actor>(self_);
  self_->send(options_.writer, cut_work_ptr{std::move(work)});
}

void applier_checkpoints::replaced(std::size_t i) {
  forget(i);
  std::erase_if(under_way_, [this, i](const auto& x) {
    if (x.second == i && x.first->what == state_change::kind::fold)
      compaction_under_way_ = false;
    return x.second == i;
  });
  if (replicas_.usable(i))
    schedule_compaction(i);
  plan_tick();
}

void applier_checkpoints::forget(std::size_t i) {
  checkpoints_.sealed(i, self_->clock().now());
  compactions_.forget(i);
}

} // namespace jindou::storage
