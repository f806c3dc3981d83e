#include "storage/start/tail_scan.hpp"

#include "messages/basics/little_endian.hpp"
#include "messages/basics/mutant.hpp"
#include "storage/start/damage_list.hpp"
#include "storage/state/formats/block.hpp"
#include "storage/state/state.hpp"

#include <algorithm>
#include <array>

namespace jindou::storage {

namespace {

std::string at_position(const char* what, position pos) {
  return what + std::to_string(pos);
}

void add_entry(replica_start& to, position pos, const record::head& h,
               byte_span record) {
  if (h.index <= to.cut.applied)
    return;
  auto last = to.tail.empty() ? to.cut.applied : to.tail.back().entry.index;
  auto term = to.tail.empty() ? to.cut.applied_term : to.tail.back().entry.term;
  if (h.index != last + 1 || h.term < term) {
    to.quarantine_reason = at_position("log not contiguous at position ", pos);
    return;
  }
  if (h.term > to.row.hard_state.term) {
    to.quarantine_reason
      = at_position("term above the replica's at position ", pos);
    return;
  }
  shared_bytes bytes{byte_vector{record.begin(), record.end()}};
  to.tail.push_back({{h.index, h.term, h.kind, bytes}, pos, h.log_time});
}

} // namespace

tail_scan::tail_scan(std::vector<replica_start>& replicas, unused_reps unused)
    : replicas_(replicas), unused_(std::move(unused)) {
  for (std::size_t i = 0; i < replicas.size(); ++i)
    reps_[replicas[i].row.rep] = i;
}

replica_start* tail_scan::by_rep(rep_t rep) {
  auto i = reps_.find(rep);
  return i == reps_.end() ? nullptr : &replicas_[i->second];
}

replica_start* tail_scan::by_group(group_id group) {
  auto i = std::find_if(replicas_.begin(), replicas_.end(), [&](auto& x) {
    auto has_rows = x.row.state == replica_state::active
                    || x.row.state == replica_state::quarantined;
    return x.row.group == group && has_rows;
  });
  return i == replicas_.end() ? nullptr : &*i;
}

bool tail_scan::add(position pos, byte_span record) {
  if (is_unused_row(unused_, pos, record))
    return true;
  auto h = record::read(record);
  auto* owner = h ? by_rep(h->rep) : nullptr;
  if (owner == nullptr || owner->row.group != h->group)
    return false;
  if (owner->healthy())
    add_entry(*owner, pos, *h, record);
  return true;
}

bool tail_scan::blame(position pos, byte_span record) {
  if (record.size() < record::former_head_bytes)
    return false;
  auto h = record::read(record);
  // The rep is outside the crc and probably sound. If not, its row was taken by
  // a false one.
  auto* owner = h ? by_group(h->group) : by_rep(record::peek(record).rep);
  if (owner == nullptr)
    return false;
  if (owner->quarantine_reason.empty())
    owner->quarantine_reason = at_position(
      h ? "false rep at position " : "damaged record at position ", pos);
  return true;
}

namespace {

void pass_over(position pos, group_id group, start_report& report) {
  damaged_row row{table::log, static_cast<std::int64_t>(pos),
                  "an entry of group " + std::to_string(group)};
  auto known = std::ranges::any_of(report.damaged, [&](auto& x) {
    return x.in == row.in && x.key == row.key;
  });
  if (!known && report.damaged.size() < damaged_rows_max)
    report.damaged.push_back(std::move(row));
}

bool holds(const position_block& x, position pos) {
  for (unsigned i = 0; i < x.size(); ++i)
    if (x.at(i) == pos)
      return true;
  return false;
}

/// Returns a full block of the log; an empty one if it is damaged.
result<position_block> full_block(statement& row, rep_t rep, std::uint64_t no) {
  auto there = row.bind(log_ix_key(rep, no)).step();
  if (!there)
    return there.error();
  if (!*there)
    return position_block{};
  auto block = position_block::decode(row.blob(0));
  row.reset();
  return block ? *std::move(block) : position_block{};
}

constexpr auto sql = "SELECT b FROM ix WHERE k = ?";

result<bool> covers(connection& db, const replica_start& x, position pos) {
  auto open = position_block::decode(x.cut.log_block);
  if (open && holds(*open, pos))
    return true;
  statement row{db, sql};
  for (auto no = x.cut.applied / position_block::capacity; no-- > 0;) {
    auto block = full_block(row, x.row.rep, no);
    if (!block)
      return block.error();
    if (holds(*block, pos))
      return true;
    if (!block->empty() && block->last() < pos)
      return false;
  }
  return false;
}

/// Returns the replica whose cut covers the row at a position, or null: the
/// blocks of its log name each one. What such a row did is in the tables, so a
/// start has no need of it.
result<const replica_start*> covering(connection& db,
                                      const std::vector<replica_start>& among,
                                      position pos) {
  for (auto& x : among) {
    auto found = covers(db, x, pos);
    if (!found)
      return found.error();
    if (*found)
      return &x;
  }
  return nullptr;
}

/// Returns the position of the last row that the cut covers; 0 if nothing says
/// it.
result<position> last_covered(connection& db, const replica_start& x) {
  auto open = position_block::decode(x.cut.log_block);
  if (open && !open->empty())
    return open->last();
  auto blocks = x.cut.applied / position_block::capacity;
  if (blocks == 0)
    return position{0};
  statement row{db, sql};
  auto last = full_block(row, x.row.rep, blocks - 1);
  if (!last)
    return last.error();
  return last->last();
}

/// Sorts all rows that a statement finds to their replicas. Returns the last
/// position.
result<position> scan_rows(connection& db, statement& rows, tail_scan& scan,
                           start_report& report) {
  position last = 0;
  for (;;) {
    auto more = rows.step();
    if (!more)
      return more.error();
    if (!*more)
      return last;
    last = static_cast<position>(rows.integer(0));
    if (scan.add(last, rows.blob(1)))
      continue;
    JINDOU_MUTANT_POINT("bad-crc-ends-log", rows.reset();
                        static_cast<void>(db.run("DELETE FROM log WHERE pos >= "
                                                 + std::to_string(last)));
                        return last);
    auto covered = covering(db, report.replicas, last);
    if (!covered)
      return covered.error();
    if (*covered != nullptr)
      pass_over(last, (*covered)->row.group, report);
    else if (!scan.blame(last, rows.blob(1)))
      return error{fault::corrupt, 0, 0,
                   at_position("damaged record at position ", last)};
  }
}

/// The clean position does not wait for who was set aside: what such a replica
/// got behind its cut lies below, too.
result<void> read_former_tail(connection& db, tail_scan& scan,
                              const replica_start& x, start_report& report) {
  auto covered = last_covered(db, x);
  if (!covered)
    return covered.error();
  std::array<std::byte, 2> rep;
  store_le(rep.data(), x.row.rep);
  statement rows{db, "SELECT pos, rec FROM log WHERE pos > ? AND pos <= ? "
                     "AND substr(rec, 3, 2) = ? ORDER BY pos"};
  rows.bind(*covered, report.clean_pos, byte_span{rep});
  auto last = scan_rows(db, rows, scan, report);
  if (!last)
    return last.error();
  return {};
}

} // namespace

result<void> read_tails(connection& db, start_report& report) {
  auto unused = read_unused_reps(db);
  if (!unused)
    return unused.error();
  // A snapshot reserves a position for each entry, even if it has no row.
  auto reserved = db.number("SELECT coalesce(max(value), 0) FROM store_meta "
                            "WHERE name = 'reserved_to'");
  if (!reserved)
    return reserved.error();
  tail_scan scan{report.replicas, *std::move(unused)};
  for (auto& x : report.replicas)
    if (x.looked_at_again && x.healthy())
      if (auto done = read_former_tail(db, scan, x, report); !done)
        return done;
  statement rows{db, "SELECT pos, rec FROM log WHERE pos > ? ORDER BY pos"};
  rows.bind(report.clean_pos);
  auto last = scan_rows(db, rows, scan, report);
  if (!last)
    return last.error();
  report.next_position
    = std::max({*last, report.clean_pos, static_cast<position>(*reserved)}) + 1;
  return {};
}

} // namespace jindou::storage
