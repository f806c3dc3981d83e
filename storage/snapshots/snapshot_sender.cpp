#include "storage/snapshots/snapshot_sender.hpp"

#include "messages/basics/try.hpp"
#include "storage/schema/columns.hpp"
#include "storage/snapshots/outgoing_snapshot.hpp"
#include "storage/state/state.hpp"

#include <utility>

namespace jindou::storage {

namespace {

result<cut_row> source_checkpoint(connection& db, group_id group) {
  statement row{db, "SELECT " + schema::column_names(table::cut)
                      + " FROM cut WHERE rep = (SELECT rep FROM replica WHERE "
                        "grp = ? AND state = 1)"};
  TRY(there, row.bind(group).step());
  if (!there)
    return damaged("the replica is quarantined or missing");
  cut_row res;
  auto wrong = read_row(row, res);
  if (wrong.blob || !wrong.number.empty() || res.keep_from > res.applied)
    return damaged("cut row");
  if (res.members.all.empty())
    return error{fault::gone, 0, 0, "the replica is blank"};
  return res;
}

result<std::unique_ptr<outgoing_snapshot>>
take_snapshot(connection& db, group_id group, const std::string& spool_dir) {
  const auto held = transaction::begin(db, transaction::kind::read);
  TRY(held);
  TRY(checkpoint, source_checkpoint(db, group));
  auto res
    = std::make_unique<outgoing_snapshot>(db, group, checkpoint, spool_dir);
  TRY(res->copy_state());
  return res;
}

} // namespace

result<std::unique_ptr<snapshot_sender>>
snapshot_sender::open(const sender_options& options) {
  TRY(db, connection::open(
            {.path = options.path, .vfs = options.vfs, .read_only = true}));
  return std::make_unique<snapshot_sender>(std::move(db), options.spool_dir);
}

snapshot_sender::snapshot_sender(connection db, std::string spool_dir)
    : db_(std::move(db)), spool_dir_(std::move(spool_dir)) {
  // nop
}

snapshot_sender::~snapshot_sender() = default;

result<snapshot_chunk> snapshot_sender::read(const snapshot_read& x) {
  auto i = transfers_.find(x.transfer);
  if (i == transfers_.end() && x.cursor == 0) {
    if (transfers_.size() == transfers_max)
      return error{fault::locked, 0, 0, "too many snapshots are being sent"};
    TRY(taken, take_snapshot(db_, x.group, spool_dir_));
    i = transfers_.emplace(x.transfer, std::move(taken)).first;
  }
  if (i == transfers_.end() || i->second->group() != x.group)
    return error{fault::not_found, 0, 0, "the transfer is unknown"};
  return i->second->read(x.cursor, x.bytes);
}

void snapshot_sender::close(std::uint64_t transfer) {
  transfers_.erase(transfer);
}

errc snapshot_errc(const error& why) {
  if (why.what == fault::not_found)
    return errc::not_found;
  return why.what == fault::corrupt ? errc::corrupt : errc::unavailable;
}

} // namespace jindou::storage
