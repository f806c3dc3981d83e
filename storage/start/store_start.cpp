#include "storage/start/store_start.hpp"

#include "messages/basics/mutant.hpp"
#include "messages/limits.hpp"
#include "messages/log/entries/record.hpp"
#include "messages/peers/peer_address.hpp"
#include "messages/system/crypto.hpp"
#include "storage/log.hpp"
#include "storage/log/disk_space.hpp"
#include "storage/log/row_writer.hpp"
#include "storage/schema/columns.hpp"
#include "storage/schema/page_size.hpp"
#include "storage/start/copied_directory.hpp"
#include "storage/start/damage_list.hpp"
#include "storage/start/data_folder.hpp"
#include "storage/start/first_rows.hpp"
#include "storage/start/member_check.hpp"
#include "storage/start/start_checks.hpp"
#include "storage/start/start_rows.hpp"
#include "storage/start/tail_scan.hpp"
#include "storage/start/tombstone_scan.hpp"
#include "storage/state/formats/block.hpp"

#include <algorithm>
#include <map>

namespace jindou::storage {

namespace {

/// A start waits while another program writes the store: nobody waits for it.
constexpr std::chrono::milliseconds start_patience{10'000};

// -- identity -----------------------------------------------------------------

row_put meta_row(std::string name, value x) {
  return {table::store_meta, {std::move(name), std::move(x)}};
}

/// Names and numbers of a new store.
std::vector<row_put> identity_rows(const store_options& x,
                                   const std::string& uuid) {
  auto cluster
    = x.config->cluster.id.empty() ? random_name() : x.config->cluster.id;
  return std::vector<row_put>{
    meta_row("data_uuid", uuid), meta_row("cluster_id", cluster),
    meta_row("node_id", std::int64_t{x.config->node.id}),
    meta_row("boot_id", std::int64_t{1}),
    meta_row("clean_pos", std::int64_t{0})};
}

// -- the first replicas -------------------------------------------------------

bool starts_blank(const store_options& x) {
  return peer::configured_members(*x.config).size() > 1;
}

/// Returns the format to which a start migrates a store of the format `found`.
/// A new member can join a cluster whose upgrade is not finalized, and must
/// then be able to go back like the others. So it gets the first format in
/// which members can join.
std::int64_t format_after_start(std::int64_t found, const store_options& x) {
  if (found != 0)
    return schema::format_of_level(schema::level_of_format(found));
  return starts_blank(x) ? schema::format_of_level(second_feature_level)
                         : schema::version;
}

result<void> set_up_pages(connection& db, const store_options& x) {
  auto done = db.use_wal(x.page_bytes != 0 ? x.page_bytes : small_page_bytes);
  if (!done)
    return done;
  const auto pages
    = x.bytes_max == 0 ? store_pages_max : x.bytes_max / db.page_bytes();
  return db.run("PRAGMA max_page_count=" + std::to_string(pages));
}

result<void> make_store(connection& db, const store_options& x) {
  auto uuid = x.data_uuid.empty() ? random_name() : x.data_uuid;
  auto rows = identity_rows(x, uuid);
  replica_origin as{x.config->node.id};
  // The first node starts blank too. If it were the sole voter, it would start
  // a second cluster after it has lost its data directory.
  if (starts_blank(x))
    as = {as.node, true, replica_offset_of(uuid)};
  for (group_id group = 0; group <= x.config->cluster.groups; ++group) {
    auto first = first_replica(group, as);
    rows.push_back(put_of(first.row));
    rows.push_back(put_of(first.cut));
  }
  row_writer writer{db};
  for (auto& row : rows)
    if (auto done = writer.put(row); !done)
      return done;
  return {};
}

result<void> bring_up_to_date(connection& db, std::int64_t found,
                              const store_options& x) {
  auto expired = found == 5 ? find_tombstones(db) : tombstone_positions{};
  if (!expired)
    return expired.error();
  auto tx = transaction::begin(db);
  if (!tx)
    return tx.error();
  auto to = format_after_start(found, x);
  if (auto done = schema::migrate(db, found, to); !done)
    return done;
  start_report owner; // the store of another node keeps its format
  if (auto done = found == 0 ? make_store(db, x) : check_identity(db, x, owner);
      !done)
    return done;
  if (found == 5)
    if (auto done = count_tombstones(db, *std::move(expired)); !done)
      return done;
  auto done = tx->commit();
  if (done && found != 0 && !x.dir.empty()) // a restore has its backup
    log().warn("[store-upgraded] upgraded the store to format {} from format "
               "{}. No copy was made. Earlier versions cannot read the new "
               "format, so a downgrade needs a backup from before the upgrade.",
               to, found);
  return done;
}

/// After a failed fsync the process that is started again sees the commit that
/// was rolled back: only what has reached the main file counts, or, where a
/// reader keeps the log from being emptied, what is written there anew.
result<void> empty_log(connection& db, start_report& report) {
  JINDOU_MUTANT_POINT("no-checkpoint-at-start", return {});
  auto emptied = db.checkpoint(checkpoint_mode::truncate);
  if (!emptied)
    return emptied.error();
  report.wal_emptied = emptied->emptied;
  return emptied->log_frames == 0 ? result<void>{} : db.write_log_again();
}

// -- reading ------------------------------------------------------------------

/// Whole, and of the replica that its rep says.
bool is_record(byte_span bytes, const std::vector<replica_start>& all) {
  auto h = record::read(bytes);
  return h && std::ranges::any_of(all, [&](auto& x) {
           return x.row.rep == h->rep && x.row.group == h->group;
         });
}

bool is_block(byte_span bytes) {
  auto block = position_block::decode(bytes);
  return block && block->full();
}

result<bool> is_whole(connection& db, const damaged_row& x,
                      const std::vector<replica_start>& all) {
  auto log = x.in == table::log;
  statement row{db, log ? "SELECT rec FROM log WHERE pos = ?"
                        : "SELECT b FROM ix WHERE k = ?"};
  auto there = row.bind(x.key).step();
  if (!there && is_malformed_page(there.error()))
    return false;
  if (!there || !*there)
    return there;
  return log ? is_record(row.blob(0), all) : is_block(row.blob(0));
}

/// Looks once more at the rows that were found damaged earlier, and forgets
/// those that are whole: it may have been the memory, or somebody has brought
/// them back. Returns the change that deletes their notes.
result<state_change> take_whole_rows(connection& db, start_report& report) {
  std::vector<damaged_row> left;
  state_change res;
  for (auto& x : report.damaged) {
    auto whole = is_whole(db, x, report.replicas);
    if (!whole)
      return whole.error();
    if (!*whole)
      left.push_back(std::move(x));
    else
      res.drops.push_back({table::store_meta, {name_of(x)}});
  }
  report.damaged = std::move(left);
  return res;
}

/// What a start finds out of each replica: who is damaged now, and who was set
/// aside without need.
result<void> note_state(row_writer& writer, replica_start& x) {
  if (x.row.state != replica_state::active)
    return {};
  if (x.healthy())
    return x.looked_at_again ? writer.take_back(x.row.rep) : result<void>{};
  x.row.state = replica_state::quarantined;
  if (x.misnumbered)
    return {};
  return writer.set_aside(x.row.rep, x.quarantine_reason);
}

/// Whoever takes part again may have rows below the clean position, and so far
/// no cut that says so.
position clean_pos_of(const start_report& report) {
  auto res = report.clean_pos;
  for (auto& x : report.replicas)
    if (x.looked_at_again && x.healthy() && !x.tail.empty())
      res = std::min(res, x.tail.front().pos - 1);
  return res;
}

result<void> count_boot(connection& db, start_report& report) {
  if (report.created)
    return {}; // the first boot came with the rows
  row_writer writer{db};
  report.clean_pos = clean_pos_of(report);
  report.boot_id = next_boot(report);
  for (auto& row : {meta_row("boot_id", number(report.boot_id)),
                    meta_row("clean_pos", number(report.clean_pos))})
    if (auto done = writer.put(row); !done)
      return done;
  for (auto& x : report.damaged)
    if (auto done = writer.put(put_of(x)); !done)
      return done;
  for (auto& x : report.replicas)
    if (auto done = note_state(writer, x); !done)
      return done;
  return {};
}

} // namespace

std::string random_name() {
  return random_hex(16);
}

std::string validate(const store_options& x) {
  if (x.dir.empty())
    return "the path of the data directory is empty";
  return {};
}

result<connection> open_store(const std::string& path, const store_options& x,
                              start_report& report) {
  auto is_new = x.sign.empty();
  auto db = connection::open({.path = path,
                              .vfs = x.vfs,
                              .create = is_new,
                              .cache_kib = x.config->storage.cache_kib,
                              .busy_timeout = start_patience});
  if (!db && !is_new && db.error().what == fault::gone)
    return store_gone(path, x.sign);
  if (!db)
    return db;
  auto found = schema::check(*db);
  if (!found)
    return found.error();
  if (*found == 0 && !is_new)
    return store_gone(path, x.sign);
  if (auto done = set_up_pages(*db, x); !done)
    return done.error();
  if (auto done = empty_log(*db, report); !done)
    return done.error();
  report.created = *found == 0;
  if (*found < format_after_start(*found, x))
    if (auto done = bring_up_to_date(*db, *found, x); !done)
      return done.error();
  return db;
}

result<void> read_store(connection& db, const store_options& x,
                        start_report& report) {
  auto format = schema::check(db);
  if (!format)
    return format.error();
  report.format = *format;
  if (auto done = check_identity(db, x, report); !done)
    return done;
  if (auto done = read_member_list(db, report); !done)
    return done;
  if (auto done = read_target_level(db, report); !done)
    return done;
  if (auto done = read_replicas(db, report); !done)
    return done;
  // SQLite rejects all writes of a transaction that has read a corrupt page.
  auto whole = take_whole_rows(db, report);
  auto tx = whole ? transaction::begin(db) : whole.error();
  if (!tx)
    return tx.error();
  if (auto done = row_writer{db}.write(*whole); !done)
    return done;
  if (auto done = schema::add_missing_tables(db, *format); !done)
    return done;
  if (auto done = read_cuts(db, report); !done)
    return done;
  if (auto done = read_tails(db, report); !done)
    return done;
  if (auto done = check_members(x, report); !done)
    return done;
  auto done = count_boot(db, report);
  if (done && !x.dir.empty()) // A restore has no data directory yet.
    done = note_location(db, x.dir, report.data_uuid);
  return done ? tx->commit() : done;
}

result<connection> start_store(data_folder& folder, const store_options& x,
                               start_report& report) {
  auto how = x;
  how.sign = folder.sign();
  auto attempt = [&]() -> result<connection> {
    auto db = open_store(folder.store_path(), how, report);
    if (!db)
      return db;
    // Behind the commit that made the tables, before anybody hears of them. A
    // store that is there already can wait for space.
    auto left = folder.leave_sign();
    if (!left && (report.created || left.error().what != fault::full))
      return left.error();
    if (auto done = read_store(*db, how, report); !done)
      return done.error();
    return db;
  };
  if (auto done = check_space(folder, how); !done)
    return done.error();
  auto db = attempt();
  while (!db && db.error().what == fault::full && folder.use_reserve() > 0) {
    auto created = report.created;
    report = {};
    db = attempt();
    report.created = report.created || created;
  }
  folder.share_reserve(); // this process may want some, too
  return db;
}

bool make_reserve(data_folder& folder, const store_options& x) {
  auto free = folder.free_bytes();
  disk_space space{
    {x.config->storage.free_bytes_min, x.config->storage.reserve_bytes}};
  space.measured(free ? *free : 0, folder.reserved());
  return space.has_space_for_reserve()
         && folder.reserve(x.config->storage.reserve_bytes);
}

} // namespace jindou::storage
