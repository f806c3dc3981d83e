#include "storage/snapshots/snapshot_receiver.hpp"

#include "messages/basics/try.hpp"
#include "messages/log/entries/record.hpp"
#include "storage/schema/columns.hpp"
#include "storage/start/damage_list.hpp"
#include "storage/start/first_rows.hpp"
#include "storage/start/start_check.hpp"
#include "storage/start/start_rows.hpp"
#include "storage/state/formats/erasure_row.hpp"
#include "storage/state/state_tables.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

namespace jindou::storage {

namespace {

/// Reservations end here, so that a position always fits into a row id.
constexpr position reserved_position_max = position{1} << 62;

row_put meta_number(std::string name, std::uint64_t x) {
  return {table::store_meta, {std::move(name), number(x)}};
}

result<std::set<rep_t>> reps_from(connection& db, std::string_view sql) {
  std::set<rep_t> res;
  statement rows{db, sql};
  TRY(rows.each([&] {
    if (auto rep = rows.integer(0); rep > 0 && rep <= rep_max)
      res.insert(static_cast<rep_t>(rep));
  }));
  return res;
}

/// Builds the new replica from the received state checkpoint, and checks it as
/// a start would.
result<replica_start> received_replica(connection& db,
                                       const incoming_snapshot& from,
                                       const snapshot_install& x) {
  statement row{db, "SELECT " + schema::column_names(table::cut)
                      + " FROM cut WHERE rep = ?"};
  TRY(there, row.bind(from.rep).step());
  replica_start res;
  auto wrong = there ? read_row(row, res.cut) : misread{{}, true};
  if (wrong.blob || !wrong.number.empty()
      || res.cut.applied != from.identity.index
      || res.cut.keep_from > res.cut.applied)
    return damaged("the state checkpoint of the snapshot is invalid");
  // The sender's target level would have stopped this node before.
  if (res.cut.feature_level > newest_feature_level)
    return damaged("the feature level of the snapshot is unknown");
  res.row.rep = from.rep;
  res.row.group = x.group;
  res.row.replica_id = x.self;
  // A replica's term is never below that of its entries.
  res.row.hard_state = x.hs.term >= res.cut.applied_term
                         ? x.hs
                         : raft::hard_state{res.cut.applied_term, 0};
  if (auto why = contradiction_in(res); !why.empty())
    return damaged(std::move(why));
  return res;
}

/// Deletes the group's row in the table `replica`. Returns its rep, or 0 if the
/// rep is corrupt.
result<rep_t> drop_replica_row(connection& db, group_id group) {
  start_report now;
  TRY(read_replicas(db, now));
  auto old = std::ranges::find(now.replicas, group,
                               [](const auto& x) { return x.row.group; });
  if (old == now.replicas.end())
    return damaged("the store has no such group");
  auto rep = old->row.rep;
  auto sql = "DELETE FROM replica WHERE "
             + (rep != 0 ? "rep = " + std::to_string(rep)
                         : "grp = " + std::to_string(group));
  // The index does not match a row whose key or group is corrupt.
  if (old->misnumbered || rep == 0)
    sql = "DROP INDEX replica_one;" + sql + ";"
          + std::string{schema::shape_of(table::replica).index_sql};
  auto done = db.run(sql);
  constexpr auto sqlite_constraint = 19;
  if (!done && (done.error().sqlite_code & 0xff) == sqlite_constraint)
    return damaged("several rows of the table replica are corrupt");
  TRY(done);
  return rep;
}

/// Marks the old rep as unused. A state checkpoint without a replica shows the
/// true rep of a row whose key was corrupt, so such reps are marked too.
result<void> mark_old_reps(connection& db, rep_t old,
                           const install_context& context, state_change& out) {
  TRY(marked, read_unused_reps(db));
  TRY(reps,
      reps_from(db, "SELECT rep FROM cut EXCEPT SELECT rep FROM replica"));
  if (old != 0)
    reps.insert(old);
  for (auto rep : reps) {
    if (marked.contains(rep))
      continue;
    out.drops.push_back({table::cut, {number(rep)}});
    auto last = rep == old && context.was_blank ? 0 : context.next - 1;
    out.puts.push_back(unused_mark(rep, {1, last}));
  }
  return {};
}

/// Returns the listed corrupt rows that belong to none of the remaining
/// replicas. That includes all missing log rows, because their owner is
/// unknown. A read lists such a row again if a replica still needs it.
result<std::vector<damaged_row>> obsolete_damage(connection& db) {
  start_report now;
  TRY(read_identity(db, now));
  TRY(used, reps_from(db, "SELECT rep FROM replica"));
  state_tables tables{db};
  std::erase_if(now.damaged, [&](const damaged_row& x) {
    if (x.in == table::ix)
      return used.contains(static_cast<rep_t>(x.key >> 52));
    auto row = tables.record_at(static_cast<position>(x.key));
    return !row
           || (row->size() >= record::former_head_bytes
               && used.contains(record::peek(*row).rep));
  });
  return std::move(now.damaged);
}

} // namespace

// -- chunks -------------------------------------------------------------------

result<void> snapshot_receiver::write(const snapshot_write& x, position& next) {
  if (x.first)
    discard(x.group);
  auto done = write_chunk(x, next);
  if (!done)
    discard(x.group);
  return done;
}

result<void> snapshot_receiver::write_chunk(const snapshot_write& x,
                                            position& next) {
  TRY(header, read_chunk_header(x.bytes.span()));
  if (header.of.group != x.group || (!x.first && !incoming_.contains(x.group)))
    return damaged("a chunk belongs to no transfer of the group");
  TRY(tx, transaction::begin(*db_));
  if (x.first)
    TRY(begin(header.of, x.level, next));
  // The rows are inserted between others, so SQLite moves rows between pages.
  TRY(db_->overwriting([&] {
    return incoming_.at(x.group).add(
      header, x.bytes.span().subspan(chunk_header_bytes));
  }));
  return tx.commit();
}

result<void> snapshot_receiver::begin(const snapshot_identity& of,
                                      feature_level level, position& next) {
  if (next > reserved_position_max)
    return error{fault::full, 0, 0, "no positions are left"};
  TRY(schema::migrate_online(*db_, level));
  TRY(rep, free_rep());
  auto base = std::exchange(next, next + of.index + 1);
  incoming_.try_emplace(of.group, *db_, of, rep, base);
  state_change marks;
  marks.puts
    = {unused_mark(rep, {base, next - 1}), meta_number("last_rep", rep),
       meta_number("reserved_to", next - 1)};
  return rows_.write(marks);
}

/// Takes the numbers in turn. A number that was just freed is not used again
/// soon, because queued work may still name it.
result<rep_t> snapshot_receiver::free_rep() {
  TRY(
    last,
    db_->number(
      "SELECT coalesce((SELECT value FROM store_meta WHERE name = 'last_rep'), "
      "(SELECT count(*) FROM replica))"));
  TRY(used,
      reps_from(*db_, "SELECT rep FROM replica UNION SELECT rep FROM cut"));
  TRY(marked, read_unused_reps(*db_));
  for (std::uint64_t i = 0; i < rep_max; ++i) {
    auto rep = static_cast<rep_t>(
      ((static_cast<std::uint64_t>(last) + i) % rep_max) + 1);
    if (!used.contains(rep) && !marked.contains(rep))
      return rep;
  }
  return error{fault::full, 0, 0, "no replica number is free"};
}

// -- installation -------------------------------------------------------------

result<installed_replica>
snapshot_receiver::install(const snapshot_install& x,
                           const install_context& context) {
  auto from = incoming_.extract(x.group);
  if (!from || !from.mapped().complete())
    return damaged("the snapshot is incomplete");
  TRY(tx, transaction::begin(*db_));
  auto res = replace(from.mapped(), x, context);
  if (res)
    TRY(tx.commit());
  return res;
}

result<installed_replica>
snapshot_receiver::replace(const incoming_snapshot& from,
                           const snapshot_install& x,
                           const install_context& context) {
  TRY(start, received_replica(*db_, from, x));
  TRY(old, drop_replica_row(*db_, x.group));
  state_change change;
  TRY(mark_old_reps(*db_, old, context, change));
  TRY(forgotten, obsolete_damage(*db_));
  for (const auto& row : forgotten)
    change.drops.push_back({table::store_meta, {name_of(row)}});
  change.drops.push_back(unused_mark_drop(from.rep));
  change.puts.push_back(put_of(start.row));
  change.puts.push_back(meta_number("clean_pos", context.clean_pos));
  change.puts.push_back(
    meta_number("unnoted_to " + std::to_string(from.rep),
                from.position_of(from.identity.unnoted_to)));
  // Before now, the eraser would have dropped this list without a search.
  if (from.has_orphans())
    change.puts.push_back(
      {table::erasure,
       {serial_key(from.rep, 0), encode_erasure({lost_position})}});
  if (x.member_list.size() != 0)
    change.puts.push_back(member_list_row(x.member_list.span()));
  TRY(rows_.write(change));
  return installed_replica{std::move(start), std::move(forgotten)};
}

result<bool> snapshot_receiver::delete_unused_rows() {
  std::set<rep_t> kept;
  for (const auto& [group, x] : incoming_)
    kept.insert(x.rep);
  return cleaner_.step(kept);
}

} // namespace jindou::storage
