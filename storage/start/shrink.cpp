#include "storage/start/shrink.hpp"

#include "messages/basics/try.hpp"
#include "storage/chat/history/retention/eraser.hpp"
#include "storage/log/row_writer.hpp"
#include "storage/plain_file.hpp"
#include "storage/schema/page_size.hpp"
#include "storage/schema/schema.hpp"
#include "storage/start/data_folder.hpp"
#include "storage/start/start_rows.hpp"

#include <cerrno>
#include <cstdio>
#include <sys/stat.h>
#include <unistd.h>

namespace jindou::storage {

namespace {

/// Deletes the log rows that retention has removed but the node's eraser has
/// not deleted yet.
result<void> erase_rest(connection& db) {
  start_report known;
  TRY(read_identity(db, known));
  damage_list damage{known.damaged, {}};
  eraser rest{db, &damage};
  row_writer rows{db};
  for (rest.begin(); rest.busy();) {
    TRY(tx, transaction::begin(db));
    TRY(next, rest.step(8 << 20));
    TRY(rows.write(next.change));
    TRY(tx.commit());
  }
  return {};
}

/// Writes a compacted copy of the store `from` to the file `to`. It first
/// empties the write-ahead log, because SQLite must never apply the old log to
/// the new file.
result<void> write_compacted(const std::string& from, const std::string& to) {
  TRY(db, connection::open({.path = from}));
  TRY(ours, schema::check(db));
  if (ours >= schema::shape_of(table::erasure).since)
    TRY(erase_rest(db));
  TRY(emptied, db.checkpoint(checkpoint_mode::truncate));
  if (emptied.log_frames > 0)
    return error{fault::locked, 0, 0, "another program is reading " + from};
  TRY(db.run("PRAGMA page_size=" + std::to_string(small_page_bytes)));
  return statement{db, "VACUUM INTO ?"}.bind(std::string_view{to}).run();
}

result<std::uint64_t> make_draft(const std::string& path,
                                 const std::string& draft,
                                 const struct stat& old) {
  TRY(file, plain_file::open(draft, plain_file::mode::create));
  // The new file gets the owner and mode of the old one, because `shrink` may
  // run as a different user than the node.
  if (::chown(draft.c_str(), old.st_uid, old.st_gid) != 0
      || ::chmod(draft.c_str(), old.st_mode & ACCESSPERMS) != 0)
    return system_error(errno, "set the owner and mode of " + draft);
  TRY(write_compacted(path, draft));
  TRY(file.sync());
  for (const auto* x : {"-wal", "-shm"})
    ::unlink((path + x).c_str());
  return file.size();
}

} // namespace

result<shrunk_store> shrink(const std::string& data_dir) {
  auto path = data_dir + "/store.db";
  struct stat old{};
  if (::stat(path.c_str(), &old) != 0)
    return system_error(errno, "access " + path);
  TRY(folder, data_folder::open(data_dir));
  const auto draft = folder.shrinking_path();
  auto size = make_draft(path, draft, old);
  auto done = size ? sync_folder(data_dir) : result<void>{size.error()};
  if (done && std::rename(draft.c_str(), path.c_str()) != 0)
    done = system_error(errno, "rename " + draft);
  static_cast<void>(folder.remove_drafts()); // A start tries again.
  TRY(done);
  TRY(sync_folder(data_dir));
  return shrunk_store{static_cast<std::uint64_t>(old.st_size), *size};
}

} // namespace jindou::storage
