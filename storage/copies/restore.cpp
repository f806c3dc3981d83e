#include "storage/copies/restore.hpp"

#include "storage/copies/awaited_uploads.hpp"
#include "storage/copies/secret_copies.hpp"
#include "storage/log/row_writer.hpp"
#include "storage/plain_file.hpp"
#include "storage/start/data_folder.hpp"
#include "storage/start/store_start.hpp"

#include <cerrno>
#include <chrono>
#include <cstdio>
#include <filesystem>
#include <unistd.h>

namespace jindou::storage {

namespace {

namespace fs = std::filesystem;

/// Copies the store and compares it with what the backup says of itself.
result<void> copy_store(const std::string& from, const std::string& to,
                        const copy_manifest& wanted,
                        const progress_fun& progress) {
  auto target = plain_file::open(to, plain_file::mode::append);
  if (!target)
    return target.error();
  auto done = read_copy(from, wanted, [&](byte_span some, std::uint64_t sum) {
    if (auto written = target->write(some); !written)
      return written;
    return progress(sum, wanted.bytes)
             ? result<void>{}
             : error{fault::io, 0, 0, "the restore was cancelled"};
  });
  if (!done)
    return done;
  return target->sync();
}

std::int64_t now_ms() {
  using namespace std::chrono;
  return duration_cast<milliseconds>(system_clock::now().time_since_epoch())
    .count();
}

result<std::string> give_identity(connection& db, const restore_target& to) {
  start_report report;
  store_options how;
  how.any_owner = true;
  if (auto done = read_store(db, how, report); !done)
    return done.error();
  auto tx = transaction::begin(db);
  if (!tx)
    return tx.error();
  auto uuid = random_name();
  if (!uuid)
    return uuid;
  auto rows = new_identity(report, to, *uuid, now_ms());
  if (!rows)
    return rows.error();
  if (auto done = row_writer{db}.write(*rows); !done)
    return done.error();
  if (auto done = tx->commit(); !done)
    return done.error();
  return uuid;
}

result<std::string> adopt(const std::string& path, const restore_target& to) {
  start_report report;
  store_options of_any_node;
  of_any_node.any_owner = true;
  auto db = open_store(path, of_any_node, report);
  if (!db)
    return db.error();
  if (report.created)
    return error{fault::corrupt, 0, 0, "the backup is empty"};
  auto uuid = give_identity(*db, to);
  if (!uuid)
    return uuid;
  auto moved = db->checkpoint(checkpoint_mode::truncate);
  if (!moved)
    return moved.error();
  return uuid;
}

void drop_log(const std::string& store) {
  for (auto* x : {"-wal", "-shm"})
    ::unlink((store + x).c_str());
}

/// Says whether a start would find a store there. An empty file is none, nor is
/// one without tables.
bool holds_store(const std::string& path) {
  std::error_code code;
  if (!fs::exists(path, code) || fs::file_size(path, code) == 0)
    return false;
  auto db = connection::open({.path = path});
  auto found = db ? schema::check(*db) : result<std::int64_t>{db.error()};
  return !found || *found != 0;
}

/// Makes the sign by which starts know that there is to be a store. What an
/// interrupted restore left gives way.
result<void> begin(const std::string& path, const std::string& data_dir) {
  ::unlink(path.c_str());
  auto sign = plain_file::open(path, plain_file::mode::create);
  if (!sign)
    return sign.error();
  return sync_folder(data_dir);
}

/// The store gets its name last.
result<void> finish(data_folder& folder, const std::string& data_dir) {
  if (auto done = folder.leave_sign(); !done)
    return done;
  auto from = folder.restoring_path();
  auto to = folder.store_path();
  drop_log(from);
  drop_log(to); // of a store that is gone
  if (std::rename(from.c_str(), to.c_str()) != 0)
    return system_error(errno, "rename " + from);
  return sync_folder(data_dir);
}

struct restore_folders {
  std::string backup;
  std::string data;
  std::string files;
};

result<restored_store> fill(data_folder& folder, const restore_folders& dirs,
                            const progress_fun& progress,
                            const restore_target& to) {
  auto manifest = read_manifest(dirs.backup);
  if (!manifest)
    return manifest.error();
  auto path = folder.restoring_path();
  auto done
    = copy_store(copy_store_path(dirs.backup), path, *manifest, progress);
  if (!done)
    return done.error();
  auto uuid = adopt(path, to);
  if (!uuid)
    return uuid.error();
  auto files
    = dirs.files.empty() || manifest->files.count == 0
        ? result<restored_files>{restored_files{}}
        : restore_files(dirs.backup, manifest->files, dirs.files, progress);
  if (!files)
    return files.error();
  done = copy_awaited_uploads(copy_awaited_uploads_path(dirs.backup),
                              awaited_uploads_path(dirs.data));
  if (!done)
    return done.error();
  auto differing = restore_secrets(dirs.backup, dirs.data);
  if (!differing)
    return differing.error();
  if (done = finish(folder, dirs.data); !done)
    return done.error();
  return restored_store{*uuid, manifest->bytes, *differing, *files};
}

} // namespace

result<restored_store> restore(const std::string& backup_dir,
                               const std::string& data_dir,
                               const progress_fun& progress,
                               const restore_target& to,
                               const std::string& files_dir) {
  auto folder = data_folder::open(data_dir);
  if (!folder)
    return folder.error();
  if (holds_store(folder->store_path()))
    return error{fault::foreign, 0, 0,
                 data_dir
                   + " holds a store already. A restore never overwrites a "
                     "store, so move store.db* away first"};
  auto path = folder->restoring_path();
  if (auto done = begin(path, data_dir); !done)
    return done.error();
  auto res = fill(*folder, {backup_dir, data_dir, files_dir}, progress, to);
  if (!res)
    static_cast<void>(folder->remove_drafts()); // A start tries again.
  return res;
}

} // namespace jindou::storage
