#include "storage/offline/offline_store.hpp"

#include "messages/basics/try.hpp"
#include "storage/schema/schema.hpp"
#include "storage/start/start_rows.hpp"
#include "storage/start/tail_scan.hpp"
#include "storage/state/rules/apply.hpp"

#include <filesystem>
#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

constexpr std::size_t offline_channels_bytes = 64 << 20;

} // namespace

result<connection> open_unchanged(const std::string& dir) {
  auto path = dir + "/store.db";
  std::error_code code;
  if (!std::filesystem::exists(path, code) && !code)
    return error{fault::not_found, 0, 0, path + " is not there"};
  // A store without a write-ahead log is opened as immutable. Otherwise SQLite
  // would create that file in a backup directory, or fail if it cannot.
  auto db = connection::open(
    {.path = path,
     .read_only = true,
     .immutable = !std::filesystem::exists(path + "-wal", code)});
  TRY(db);
  TRY(db->run("BEGIN"));
  TRY(format, schema::check(*db));
  if (format == 0)
    return error{fault::corrupt, 0, 0, path + " is empty"};
  TRY(db->run(schema::views_sql(format)));
  return db;
}

offline_store::offline_store(connection db, finding_fun on_damage)
    : found(std::move(on_damage)),
      db_(std::move(db)),
      tables_(db_),
      clean_(offline_channels_bytes) {
  // nop
}

result<std::unique_ptr<offline_store>>
offline_store::open(const std::string& dir, duplicate_window window,
                    finding_fun found) {
  TRY(db, open_unchanged(dir));
  std::unique_ptr<offline_store> res{
    new offline_store{std::move(db), std::move(found)}};
  TRY(res->read(window));
  return res;
}

result<void> offline_store::read(duplicate_window window) {
  for (auto step : {read_identity, read_replicas, read_cuts, read_tails})
    TRY(step(db_, report_));
  for (auto& x : report_.replicas)
    if (const auto done = load(x, window); !done)
      TRY(bear("group " + std::to_string(x.row.group), done.error()));
  return {};
}

/// Loads the channels of a corrupt replica, so that their messages can still be
/// read. This works because the index data that locates messages (channel
/// heads, journal and position blocks) has its own checksums.
result<void> offline_store::salvage(replica_store& x) {
  auto last = tables_.last_channel(x.rep());
  x.mark().cut_no = UINT64_MAX;
  x.mark().next_chan = last ? *last + 1 : 1;
  TRY(last);
  return x.channels().load();
}

result<void> offline_store::load(replica_start& x, duplicate_window window) {
  if (!x.healthy()) {
    x.cut = {};
    x.cut.rep = x.row.rep;
  }
  replica_context shared{&tables_, clean_, nullptr, cached_rows_};
  auto& to
    = replicas_.try_emplace(x.row.group, shared, x, window, 0U).first->second;
  if (auto done = x.healthy() ? to.load() : damaged(x.quarantine_reason);
      !done) {
    auto saved = salvage(to);
    return saved || saved.error().what == fault::corrupt ? done : saved;
  }
  std::vector<slot_id> changed;
  for (const auto& t : std::exchange(x.tail, {}))
    TRY(apply(to, t.entry.bytes.span(), t.pos, changed));
  // Free the memory for duplicate detection, because no more entries are
  // applied. For all groups together, it would be most of the memory that a
  // node needs.
  to.ring() = dedupe_ring{window, 0};
  return {};
}

result<void> offline_store::bear(const std::string& what,
                                 const error& why) const {
  if (why.what != fault::corrupt)
    return why;
  found(what + ": " + why.context);
  return {};
}

result<void> offline_store::each_channel(const channel_fun& f) {
  for (auto& [group, x] : replicas_)
    for (chan_t no = 1; no < x.mark().next_chan; ++no)
      TRY(visit(x, no, f));
  return {};
}

result<void> offline_store::visit(replica_store& in, chan_t no,
                                  const channel_fun& f) const {
  auto at = in.channels().find(no);
  if (at && *at == nullptr)
    at = damaged("its row is missing");
  auto done = at ? f(in, **at) : at.error();
  if (done)
    return done;
  return bear("channel " + std::to_string(no) + " of group "
                + std::to_string(in.group()),
              done.error());
}

result<bool> offline_store::has_users_or_channels() {
  for (auto& [group, x] : replicas_) {
    TRY(any, x.rows().has<user_row>());
    if (any || x.mark().next_chan > 1)
      return true;
  }
  TRY(stored, db_.number("SELECT EXISTS (SELECT 1 FROM user)"));
  return stored != 0;
}

replica_store* offline_store::replica_of(const record::head& x) {
  auto i = replicas_.find(x.group);
  return i != replicas_.end() && i->second.rep() == x.rep ? &i->second
                                                          : nullptr;
}

} // namespace jindou::storage
