#include "storage/state/replica_store.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/mutant.hpp"
#include "messages/catalog/command.hpp"
#include "storage/schema/columns.hpp"
#include "storage/state/changed_channels.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace jindou::storage {

namespace {

/// The commands of everyday chat. They remove nothing, unless their rule asks
/// for a trim of the log or moves the deletion mark.
bool is_routine(const record::head& head) {
  using namespace command;
  return head.kind == record::kind::command
         && is_one_of<append_message, marks_put, reaction_put, conversation_put,
                      conversation_read, conversations_open, contacts_charge,
                      pending_put, pending_drop, control_put, table_put,
                      reminders_put, vote_put>(op{head.op});
}

} // namespace

replica_store::replica_store(const replica_context& shared,
                             const replica_start& from, duplicate_window limits,
                             std::uint64_t salt)
    : state(from.cut, limits, salt),
      tables_(shared.tables),
      damage_(shared.damage),
      changes_(shared.changes),
      group_(from.row.group),
      channels_(shared, mark_),
      row_journal_(mark_, shared.row_journal_bytes),
      rows_(tables_->keyed(), mark_, &shared.rows, &row_journal_),
      removal_(*this, shared.damage),
      dedupe_(ring_, mark_.rep),
      sealed_applied_(mark_.applied) {
  JINDOU_ASSERT(mark_.rep == from.row.rep);
  if (changes_ != nullptr)
    changes_->begin_at(group_, mark_.applied);
}

result<void> replica_store::load() {
  // Millions of look-ups; those of the locks of each took a third of a start.
  auto held = tables_->hold();
  if (!held)
    return held.error();
  if (auto done = channels_.load(); !done)
    return done;
  if (auto done = row_journal_.load(tables_->keyed()); !done)
    return done;
  if (auto done = load_log_block(); !done)
    return done;
  if (auto done = dedupe_.load(*tables_, mark_); !done)
    return done;
  JINDOU_MUTANT_POINT("duplicates-in-memory", ring_.expire(UINT32_MAX));
  if (auto done = held->commit(); !done)
    return done;
  loaded_ = true;
  if (changes_ == nullptr)
    return {};
  const channel_listener note = [this](auto type, auto id) {
    changes_->note(group_, mark_.applied + 1, type, id);
  };
  channels_.report_to(note);
  rows_.report_to(note);
  return {};
}

// -- cuts and folds -----------------------------------------------------------

void replica_store::note_applied(const record::head& head) {
  const auto trims
    = std::exchange(hidden_at_, mark_.hidden_at) != mark_.hidden_at;
  if (trims || rows_.has_open_deletion_mark() || !is_routine(head))
    last_awaited_ = head.index;
}

std::size_t replica_store::open_rows() const {
  return channels_.open() + rows_.open() + removal_.open();
}

state_change replica_store::seal() {
  JINDOU_ASSERT(loaded_ && !cut_under_way_);
  state_change res;
  res.what = state_change::kind::cut;
  res.rep = rep();
  res.group = group_;
  res.applied = mark_.applied;
  ++mark_.cut_no;
  channels_.seal(res);
  rows_.seal(res);
  row_journal_.seal(res, sealed_applied_);
  removal_.seal(res);
  seal_log_blocks(res);
  dedupe_.seal(res);
  mark_.dd_first = ring_.first();
  mark_.dd_next = ring_.next();
  mark_.log_block = log_open_.encode();
  JINDOU_MUTANT_POINT("cut-too-far", ++res.applied; ++mark_.applied);
  res.puts.push_back(put_of(mark_));
  JINDOU_MUTANT_POINT("cut-too-far", --mark_.applied);
  sealed_applied_ = mark_.applied;
  cut_under_way_ = true;
  return res;
}

std::size_t replica_store::fold_steps_left() {
  return std::max(fold().active() ? fold().steps_left() : 0,
                  row_journal_.steps_left());
}

void replica_store::begin_fold() {
  JINDOU_ASSERT(!cut_under_way_);
  row_journal_.begin_if_due(fold().waiting() == 0);
  fold().begin(mark_.cut_no);
}

state_change replica_store::next_fold_step() {
  JINDOU_ASSERT(!cut_under_way_);
  auto res
    = fold().active() ? channels_.next_compaction_step() : state_change{};
  res.what = state_change::kind::fold;
  res.rep = rep();
  res.group = group_;
  row_journal_.add_step(res);
  return res;
}

void replica_store::done(state_change::kind what) {
  if (what != state_change::kind::cut) {
    if (fold().active())
      fold().done();
    return row_journal_.step_done();
  }
  JINDOU_ASSERT(cut_under_way_);
  cut_under_way_ = false;
  channels_.done();
  row_journal_.done();
  rows_.done();
  while (!log_full_.empty() && log_full_.front().sealed)
    log_full_.pop_front();
}

// -- where the entries of the log lie -----------------------------------------

result<void> replica_store::load_log_block() {
  auto n = mark_.applied % position_block::capacity;
  if (!mark_.log_block.empty()) {
    auto block = position_block::decode(mark_.log_block);
    if (!block || block->size() != n)
      return damaged("open block of the log");
    log_open_ = std::move(*block);
    return {};
  }
  // Nothing was cut yet: entries up to the initial mark have no rows.
  while (log_open_.size() < n)
    log_open_.push(0, 0);
  return {};
}

void replica_store::note_entry(raft::log_index index, position pos,
                               std::uint16_t hint) {
  JINDOU_ASSERT((index - 1) % position_block::capacity == log_open_.size());
  log_open_.push(pos, hint);
  if (!log_open_.full())
    return;
  auto no = (index - 1) / position_block::capacity;
  log_full_.push_back({no, log_open_.encode(), false});
  log_open_.clear();
}

void replica_store::seal_log_blocks(state_change& to) {
  for (auto& x : log_full_) {
    if (x.sealed)
      continue;
    x.sealed = true;
    to.puts.push_back({table::ix, {log_ix_key(rep(), x.no), x.bytes}});
  }
}

result<position_block> replica_store::log_block_of(raft::log_index index) {
  auto no = (index - 1) / position_block::capacity;
  if (no == mark_.applied / position_block::capacity)
    return log_open_;
  for (auto& x : log_full_)
    if (x.no == no)
      return *position_block::decode(x.bytes);
  auto stored = channels_.stored_block(log_ix_key(rep(), no));
  if (!stored && is_damage(stored.error()) && damage_ != nullptr)
    damage_->add(
      {table::ix, log_ix_key(rep(), no),
       "the places of 64 entries of group " + std::to_string(group_)});
  if (!stored)
    return stored.error();
  return **stored;
}

} // namespace jindou::storage
