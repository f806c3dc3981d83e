#include "storage/state/row_journal/row_journal.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/mutant.hpp"
#include "messages/basics/try.hpp"
#include "messages/raft/feature_level.hpp"
#include "storage/state/state.hpp"

#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

namespace jindou::storage {

result<void> row_journal::load(keyed_queries& from) {
  if (mark_.feature_level < ninth_feature_level)
    return {};
  TRY(stored, from.journal_rows(mark_.rep));
  std::vector<byte_vector> runs;
  for (auto& x : stored) {
    if (x.cut_no > mark_.cut_no || x.after > mark_.applied)
      return damaged("row journal");
    if (runs.empty())
      recent_.after = x.after;
    recent_.last_no = x.cut_no;
    runs.push_back(std::move(x.run));
  }
  return recent_.rows.add(std::move(runs));
}

bool row_journal::takes(const keyed::description& x) const {
  return mark_.feature_level >= ninth_feature_level && is_journaled(x.id);
}

result<void> row_journal::scan(keyed_queries& tables, const row_range& x,
                               const row_visitor& visit) const {
  const auto stored
    = [&](const row_visitor& f) { return tables.scan(mark_.rep, x, f); };
  const auto older = [&](const row_visitor& f) {
    return frozen_.rows.scan(x, std::cref(stored), f);
  };
  return recent_.rows.scan(x, std::cref(older), visit);
}

// -- state checkpoints --------------------------------------------------------

void row_journal::add(const keyed::description& of,
                      std::span<const value> columns) {
  append_row_entry(run_, of, columns);
}

void row_journal::seal(state_change& to, raft::log_index after) {
  if (run_.empty())
    return;
  end_row_run(run_);
  run_.shrink_to_fit();
  run_after_ = after;
  to.puts.push_back(
    {table::row_journal,
     {serial_key(mark_.rep, mark_.cut_no), number(after), run_}});
}

void row_journal::done() {
  if (run_.empty())
    return;
  if (recent_.rows.empty())
    recent_.after = run_after_;
  recent_.last_no = mark_.cut_no;
  std::vector<byte_vector> runs;
  runs.push_back(std::exchange(run_, {}));
  const auto added = recent_.rows.add(std::move(runs));
  JINDOU_ASSERT(static_cast<bool>(added));
}

// -- compaction ---------------------------------------------------------------

bool row_journal::is_overdue() const {
  return bytes() >= bytes_due_ || is_awaited();
}

bool row_journal::is_awaited() const {
  const auto& oldest = active() ? frozen_ : recent_;
  return !empty()
         && (oldest.after < requested_to_ || 2 * bytes() >= 3 * bytes_due_);
}

void row_journal::begin_if_due(bool no_channels) {
  if (!empty()
      && (++passed_turns_ >= compactions_per_turn || no_channels
          || 2 * bytes() >= bytes_due_))
    begin();
}

void row_journal::begin() {
  JINDOU_ASSERT(!active());
  frozen_ = std::exchange(recent_, {});
  next_entry_ = 0;
  passed_turns_ = 0;
}

/// A step waits for a flush, so an overdue journal needs larger ones to keep
/// up. A decoded row takes over 256 bytes, so a small budget gets small steps.
std::size_t row_journal::step_rows() const {
  return std::clamp<std::size_t>(bytes_due_ / 256, 1, step_rows_max)
         * (is_overdue() ? 4 : 1);
}

void row_journal::add_step(state_change& to) {
  if (!active() && is_overdue())
    begin();
  if (!active())
    return;
  const auto left = frozen_.rows.entries().subspan(next_entry_);
  const auto count = std::min(left.size(), step_rows());
  // The log writer deletes first. That is right, because a deletion of a prefix
  // is older than the rows after it.
  for (const auto& x : left.first(count)) {
    row_values row;
    const auto& of = read_row_entry(x, row);
    row = stored_columns(of, mark_.rep, std::move(row));
    if (x.is_drop())
      to.drops.push_back({of.id, std::move(row)});
    else
      to.puts.push_back({of.id, std::move(row)});
  }
  next_entry_ += count;
  auto is_last = count == left.size();
  JINDOU_MUTANT_POINT("row-journal-too-early", is_last = true);
  if (!is_last)
    return;
  to.ranges.push_back({table::row_journal, serial_key(mark_.rep, 0),
                       serial_key(mark_.rep, frozen_.last_no)});
  // The deleted rows can be those of an erased user, which must leave the WAL.
  to.erases = to.erases || frozen_.rows.has_drops();
}

void row_journal::step_done() {
  if (active() && next_entry_ == frozen_.rows.entries().size())
    frozen_ = {};
}

std::size_t row_journal::steps_left() const {
  const auto left = active() ? frozen_.rows.entries().size() - next_entry_ : 0;
  return (left + step_rows() - 1) / step_rows();
}

} // namespace jindou::storage
