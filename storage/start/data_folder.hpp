#pragma once

#include "storage/error.hpp"

#include <string>

namespace jindou::storage {

/// The data directory of one node: made if missing, locked for this process
/// alone, with a reserve of disk space for bad days.
class data_folder {
public:
  /// It also calls `remove_drafts`.
  /// Errors: `fault::locked` when another process has it, `fault::readonly`,
  ///         `fault::full`, `fault::io`.
  static result<data_folder> open(const std::string& path);

  /// Refers to a directory without creating or locking it. Call only const
  /// functions on the result.
  static data_folder unlocked(std::string path) {
    return data_folder{std::move(path)};
  }

  data_folder(data_folder&& x) noexcept;
  data_folder& operator=(data_folder&& x) noexcept;
  ~data_folder();

  // -- the reserve ------------------------------------------------------------

  /// Makes the reserve file unless it has its size already. False: the file
  /// system has no space or cannot allocate ahead; what was there stays.
  bool reserve(std::uint64_t bytes);

  /// Bytes that the reserve file holds.
  std::uint64_t reserved() const;

  /// Frees a part of the reserve, as often as there is need, but half of it
  /// stays for the next start. Returns how much it was.
  std::uint64_t use_reserve();

  /// Makes half of what is left now that which stays.
  void share_reserve() {
    kept_ = reserved() / 2;
  }

  /// Bytes that the file system has left for this process.
  /// Errors: `fault::not_found`, `fault::io`.
  result<std::uint64_t> free_bytes() const;

  // -- the store --------------------------------------------------------------

  /// There is a file of the store with something in it.
  bool has_store() const;

  /// The file which says that a store was made here, by this process or an
  /// earlier one, whatever has become of it; empty: there is none.
  std::string sign() const;

  /// Leaves that sign, durably, unless there is one.
  result<void> leave_sign();

  std::string store_path() const;

  /// Where a restore builds the store; there only while one is under way, or
  /// when one was interrupted.
  std::string restoring_path() const;

  /// The folder in which a restore keeps its downloads and replays the log.
  std::string restore_work_path() const;

  /// Where a shrink builds the store.
  std::string shrinking_path() const;

  /// Removes the data that a failed or interrupted shrink or restore has left,
  /// because no erasure reaches it.
  result<void> remove_drafts() const;

private:
  explicit data_folder(std::string path) : path_(std::move(path)) {
    // nop
  }

  result<void> lock();
  std::string made_path() const;
  std::string reserve_path() const;

  std::string path_;
  /// Of the file LOCK, which earlier versions look at, too, and of the
  /// directory itself, which nobody removes by mistake.
  int lock_ = -1;
  int self_ = -1;
  /// What `use_reserve` leaves.
  std::uint64_t kept_ = 0;
};

} // namespace jindou::storage
