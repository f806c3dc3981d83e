#include "storage/chat/history/retention/eraser.hpp"

#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "messages/log/entries/record.hpp"
#include "storage/log.hpp"
#include "storage/log/quarantine_table.hpp"
#include "storage/schema/columns.hpp"
#include "storage/state/formats/erasure_row.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

constexpr std::size_t erased_page_bytes = 8'192;

/// The eraser limits its work per step, measured in bytes. These are the
/// amounts that it counts for reading one log row and for deleting one row of
/// its to-do list (the table `erasure`).
constexpr std::size_t erasure_read_bytes = 32;
constexpr std::size_t erasure_drop_bytes = 256;

/// The maximum number of `erasure` rows that one read transaction loads. The
/// limit keeps the transaction short, so that it does not block WAL
/// checkpoints.
constexpr std::size_t erasure_rows_per_load = 1'024;

/// Entries with marks lie between the messages, so deleting them frees no page
/// unless the other rows are packed. With this many rows between two of them,
/// they take too little space for that to be worth it.
constexpr std::int64_t packed_gap_max = 32;

void plan_packing(std::int64_t pos, std::vector<row_drop_range>& to) {
  if (!to.empty() && pos - to.back().last <= packed_gap_max)
    to.back().last = pos;
  else
    to.push_back({table::log, pos, pos});
}

} // namespace

eraser::eraser(connection& db, damage_list* damage)
    : db_(db),
      damage_(damage),
      released_(db, "SELECT k, b FROM erasure WHERE k > ? ORDER BY k LIMIT ?"),
      row_(db, "SELECT rec FROM log WHERE pos = ?") {
  // nop
}

void eraser::begin() {
  keys_ = std::vector<std::int64_t>{};
  left_.clear();
  events_.clear();
  with_orphans_.clear();
  orphans_.reset();
  taken_ = erased_ = 0;
  loading_ = true;
  damage_logged_ = false;
}

result<erasure_step> eraser::step(std::size_t bytes) {
  erasure_step res;
  res.change.what = state_change::kind::note;
  res.change.erases = true;
  const auto held = transaction::begin(db_, transaction::kind::read);
  TRY(held);
  if (loading_) {
    TRY(load());
    return res;
  }
  if (!events_.empty())
    clear_events(bytes, res);
  else if (!with_orphans_.empty())
    TRY(find_orphans(bytes, res));
  else
    TRY(erase_rows(bytes, res));
  return res;
}

void eraser::clear_events(std::size_t bytes, erasure_step& out) {
  for (; !events_.empty() && out.bytes < bytes; events_.pop_back()) {
    const auto& x = events_.back();
    const event_to_keep cleared{
      x.at_ms, x.actor, static_cast<std::uint16_t>(x.event), x.reason, {}};
    out.change.puts.push_back(put_of(cleared, x.no));
    out.bytes += erasure_drop_bytes + x.body_bytes;
  }
}

result<void> eraser::find_orphans(std::size_t bytes, erasure_step& out) {
  if (!orphans_)
    orphans_.emplace(db_, *with_orphans_.begin());
  std::vector<position> found;
  TRY(cost, orphans_->step(bytes, found));
  out.bytes += cost;
  for (auto pos : found)
    left_[pos / chunk].set(pos % chunk);
  if (orphans_->finished()) {
    orphans_.reset();
    with_orphans_.erase(with_orphans_.begin());
  }
  return {};
}

result<void> eraser::erase_rows(std::size_t bytes, erasure_step& out) {
  while (!keys_.empty() && out.bytes < bytes) {
    if (left_.empty() && out.rows != 0)
      // Delete the to-do list (table `erasure`) in a step of its own. The log
      // writer may reject a step that deletes log rows, and the pass must still
      // finish.
      break;
    if (left_.empty()) {
      out.change.drops.push_back({table::erasure, {keys_.back()}});
      out.bytes += erasure_drop_bytes;
      keys_.pop_back();
    } else {
      TRY(erase(take_first(), out));
    }
  }
  return {};
}

result<void> eraser::load() {
  auto before = keys_.size();
  released_.bind(keys_.empty() ? 0 : keys_.back(), erasure_rows_per_load);
  auto done = released_.each([this] {
    keys_.push_back(released_.integer(0));
    auto all = decode_erasure(released_.blob(1));
    if (!all)
      return log().error(
        "[erasure-damaged] cannot erase some removed messages because the list "
        "of their positions is corrupt. Their rows stay in store.db.");
    for (auto pos : *all)
      if (pos == lost_position)
        with_orphans_.insert(rep_of_serial_key(keys_.back()));
      else
        left_[pos / chunk].set(pos % chunk);
  });
  loading_ = keys_.size() == before + erasure_rows_per_load;
  TRY(done);
  if (loading_ || keys_.empty())
    return {};
  TRY(read_trims());
  return read_quarantine();
}

result<void> eraser::read_quarantine() {
  auto all = quarantine_table{db_}.list(0);
  if (!all)
    return is_malformed_page(all.error()) ? result<void>{} : all.error();
  events_ = *std::move(all);
  std::erase_if(events_, [](const auto& x) { return x.body_bytes == 0; });
  return {};
}

result<void> eraser::read_trims() {
  statement rows{db_, "SELECT grp, keep_from FROM replica JOIN cut USING(rep)"};
  return rows.each([&] {
    trimmed_[static_cast<group_id>(rows.integer(0))]
      = static_cast<raft::log_index>(rows.integer(1));
  });
}

position eraser::take_first() {
  auto& [no, bits] = *left_.begin();
  taken_ = std::max(taken_, no * chunk);
  while (!bits.test(taken_ % chunk))
    ++taken_;
  if (bits.reset(taken_ % chunk).none())
    left_.erase(left_.begin());
  return taken_;
}

result<void> eraser::erase(position pos, erasure_step& out) {
  auto there = row_.bind(pos).step();
  out.bytes += erasure_read_bytes;
  if (!there && !is_malformed_page(there.error()))
    return there.error();
  if (!there) {
    if (!std::exchange(damage_logged_, true))
      log().error("[erasure-damaged] cannot erase removed messages in a "
                  "corrupt page. Their rows stay in store.db.");
    return {};
  }
  auto size = *there ? row_.blob(0).size() : 0;
  auto head = *there ? record::read(row_.blob(0)) : errc::not_found;
  row_.reset();
  // Never delete an entry that replication may still need. If the log has lost
  // its last rows, a listed row id may now belong to a new entry.
  if (head && head->index > trimmed_[head->group])
    return {};
  auto& drops = out.change.drops;
  if (damage_ != nullptr && damage_->removed(pos))
    drops.push_back(
      {table::store_meta, {name_of({table::log, number(pos), {}})}});
  if (!*there)
    return {};
  drops.push_back({table::log, {number(pos)}});
  ++out.rows;
  if (head && head->kind == record::kind::command
      && command::op{head->op} == command::marks_put::declared.code)
    plan_packing(number(pos), out.change.packed);
  // Estimate the rewritten bytes. Each row between this one and the previously
  // erased one is assumed to be as large as this one, and at least 256 bytes.
  auto between = std::min(pos - std::exchange(erased_, pos) - 1, chunk)
                 * std::max<std::size_t>(size, 256);
  out.bytes += size + std::min<std::size_t>(between, erased_page_bytes);
  return {};
}

} // namespace jindou::storage
