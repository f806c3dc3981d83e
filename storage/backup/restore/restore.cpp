#include "storage/backup/restore/restore.hpp"

#include "storage/backup/base/folders/awaited_uploads.hpp"
#include "storage/backup/base/secret_copies.hpp"
#include "storage/backup/restore/replayed_files.hpp"
#include "storage/log/row_writer.hpp"
#include "storage/plain_file.hpp"
#include "storage/start/data_folder.hpp"
#include "storage/start/store_start.hpp"

#include <cerrno>
#include <chrono>
#include <cstdio>
#include <filesystem>
#include <unistd.h>
#include <utility>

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
  auto rows = new_identity(report, to, uuid, now_ms());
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

/// One restore, up to the draft of its store at `restoring_path`.
struct restore_steps {
  const restore_source& from;
  const restore_target& to;
  const files_target& files;
  const progress_fun& progress;
  const std::string& data_dir;
  copy_manifest manifest;
  restored_store res = {};

  result<void> take_identity(const std::string& path) {
    auto uuid = adopt(path, to);
    if (!uuid)
      return uuid.error();
    res.data_uuid = *std::move(uuid);
    return {};
  }

  result<void> from_backup(const data_folder& folder) {
    const auto& dir = from.backup_dir;
    const auto path = folder.restoring_path();
    auto done = copy_store(copy_store_path(dir), path, manifest, progress);
    if (done)
      done = take_identity(path);
    if (!done)
      return done;
    res.bytes = manifest.bytes;
    if (!files.dir.empty() && manifest.files.count != 0) {
      auto copied = restore_files(dir, manifest.files, files.dir, progress);
      if (!copied)
        return copied.error();
      res.files = *copied;
    }
    return copy_awaited_uploads(copy_awaited_uploads_path(dir),
                                awaited_uploads_path(data_dir));
  }

  /// The replay needs a data directory of its own.
  result<void> from_backup_and_log(const data_folder& folder) {
    const auto dir = folder.restore_work_path() + "/replay";
    const auto path = copy_store_path(dir);
    auto done = make_folder(dir);
    if (done)
      done = begin(path, dir);
    if (done)
      done = copy_store(copy_store_path(from.backup_dir), path, manifest,
                        progress);
    if (!done)
      return done;
    auto replayed = backup_log::replay(dir, manifest, *from.log, progress);
    if (!replayed)
      return replayed.error();
    res.replayed = *std::move(replayed);
    done = take_identity(path);
    if (done)
      done = add_replayed_files({from.backup_dir, manifest, *from.log, dir});
    if (!done)
      return done;
    std::error_code unknown;
    res.bytes = fs::file_size(path, unknown);
    if (std::rename(path.c_str(), folder.restoring_path().c_str()) != 0)
      return system_error(errno, "rename " + path);
    return {};
  }

  result<void> add_replayed_files(const backup_log::replayed_backup& x) {
    if (files.is_bucket) {
      const auto deleted = backup_log::count_deleted_files(x);
      if (!deleted)
        return deleted.error();
      res.files.corrupt = *deleted;
    }
    const auto journal = awaited_uploads_path(data_dir);
    if (files.dir.empty())
      return copy_awaited_uploads(copy_awaited_uploads_path(x.base_dir),
                                  journal);
    auto copied = backup_log::restore_replayed_files(x, files.dir, progress);
    if (!copied)
      return copied.error();
    res.files = copied->counts;
    res.unconfirmed_files = copied->unconfirmed;
    return write_awaited_uploads(journal, copied->awaited);
  }

  /// `restore_secrets` overwrites nothing, so the newer secrets come first.
  result<void> add_secrets() {
    const auto& newer = from.secrets_dir;
    if (!newer.empty()) {
      auto differing = restore_secrets(newer, data_dir);
      if (!differing)
        return differing.error();
      res.differing_secrets = *std::move(differing);
    }
    const auto differing = restore_secrets(from.backup_dir, data_dir);
    if (!differing)
      return differing.error();
    for (const fs::path x : *differing)
      if (std::error_code ignored;
          newer.empty()
          || !fs::exists(newer / x.lexically_relative(data_dir), ignored))
        res.differing_secrets.push_back(x);
    return {};
  }
};

} // namespace

store_restore::store_restore(data_folder folder, std::string dir)
    : folder_(std::move(folder)), dir_(std::move(dir)) {
  // nop
}

store_restore::store_restore(store_restore&& x) noexcept
    : folder_(std::move(x.folder_)), dir_(std::exchange(x.dir_, {})) {
  // nop
}

store_restore::~store_restore() {
  if (!dir_.empty())
    static_cast<void>(folder_.remove_drafts()); // A start tries again.
}

result<store_restore> store_restore::begin(const std::string& data_dir) {
  auto folder = data_folder::open(data_dir);
  if (!folder)
    return folder.error();
  if (holds_store(folder->store_path()))
    return error{fault::foreign, 0, 0,
                 data_dir
                   + " holds a store already. A restore never overwrites a "
                     "store, so move store.db* away first"};
  if (auto done = storage::begin(folder->restoring_path(), data_dir); !done)
    return done.error();
  return store_restore{*std::move(folder), data_dir};
}

result<std::string> store_restore::download_folder() const {
  auto res = folder_.restore_work_path() + "/download";
  if (auto done = make_folder(res); !done)
    return done.error();
  return res;
}

result<restored_store> store_restore::run(const restore_source& from,
                                          const restore_target& to,
                                          const files_target& files,
                                          const progress_fun& progress) {
  const auto manifest = read_manifest(from.backup_dir);
  if (!manifest)
    return manifest.error();
  restore_steps steps{from, to, files, progress, dir_, *manifest};
  auto done = from.log && !manifest->log.history.empty()
                ? steps.from_backup_and_log(folder_)
                : steps.from_backup(folder_);
  if (done)
    done = steps.add_secrets();
  if (done)
    done = finish(folder_, dir_);
  if (!done)
    return done.error();
  return std::move(steps.res);
}

result<std::string> restore_in_place(const std::string& data_dir,
                                     const restore_target& to) {
  const auto folder = data_folder::open(data_dir);
  return folder ? adopt(folder->store_path(), to) : folder.error();
}

result<restored_store> restore(const std::string& backup_dir,
                               const std::string& data_dir,
                               const progress_fun& progress,
                               const restore_target& to,
                               const std::string& files_dir) {
  auto job = store_restore::begin(data_dir);
  if (!job)
    return job.error();
  return job->run({backup_dir}, to, {files_dir}, progress);
}

} // namespace jindou::storage
