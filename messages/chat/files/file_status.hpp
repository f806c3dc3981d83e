#pragma once

#include "messages/options.hpp"

#include <atomic>
#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>

/// Says where a node keeps files, and what its parts report about them.
namespace jindou {

enum class file_store : std::uint8_t { none, disk, bucket };

/// `files.bucket-url` wins over `files.dir`.
file_store file_store_of(const option_sections::files& x);

/// Returns the path of `files.dir`, or "" if that option is empty.
std::string files_folder_of(const option_values& x);

/// Returns `files.delete-delay`, or its default for the store.
std::chrono::nanoseconds delete_delay_of(const option_values& x);

/// Returns how long the file of an erased user or group stays.
std::chrono::nanoseconds erasure_delay_of(const option_values& x);

/// Group 0 has this control value if the default of `files.delete-url` may
/// delete files. A new store gets it, and an older one from `files resume`.
constexpr std::string_view bucket_deletion_name = "bucket_deletion";

/// Says why the sweeper deletes no files.
enum class deletion_pause : std::uint8_t {
  none,
  /// The files are in a bucket, and `files.delete-url` is empty.
  no_delete_url,
  /// Until the shell's `files resume`. A set-up that has never deleted from its
  /// bucket begins so.
  by_operator,
  /// Also on a copy of a data directory.
  after_restore,
};

/// Each member has one writer, and any thread may read it.
struct file_status {
  // -- from the sweeper, on every node ----------------------------------------

  /// The files with managed keys that are not deleted, and their announced
  /// size.
  std::atomic<std::uint64_t> files{0};
  std::atomic<std::uint64_t> bytes{0};
  /// The holds whose files could be deleted now. It counts up to 128 for each
  /// Raft group.
  std::atomic<std::uint64_t> waiting_deletions{0};
  /// How long the oldest of them has waited.
  std::atomic<std::uint64_t> deletion_waited_s{0};
  std::atomic<deletion_pause> pause{deletion_pause::none};

  // -- from the start ---------------------------------------------------------

  /// When a start has last found that the store is a copy, or 0.
  /// Units: ms since 1970.
  std::atomic<std::uint64_t> copied_ms{0};

  // -- from backups -----------------------------------------------------------

  /// While this is above 0, the sweeper deletes nothing from the disk. Raise it
  /// before the copy of the store begins.
  std::atomic<int> running_backups{0};
  /// True if backups are written to the file system of `files.dir`.
  std::atomic<bool> backups_share_disk{false};
  /// What the next backup needs there: a copy of the store, and of the files
  /// that no backup has yet.
  std::atomic<std::uint64_t> next_backup_bytes{0};
  /// The files with a live hold that the last backup has found missing or
  /// damaged: those that a backup has, and those that none has.
  std::atomic<std::uint64_t> missing_files{0};
  std::atomic<std::uint64_t> lost_files{0};
  /// True for a day after `lost_files` has risen.
  std::atomic<bool> has_new_loss{false};

  // -- from uploads to the disk -----------------------------------------------

  /// The size of all uploads that this process has stored.
  std::atomic<std::uint64_t> uploaded_bytes{0};
  /// True while uploads are rejected for lack of disk space.
  std::atomic<bool> is_full{false};
};

} // namespace jindou
