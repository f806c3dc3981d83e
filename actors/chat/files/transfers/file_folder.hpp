#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <system_error>

/// Reads and writes the files of `files.dir`. A function can wait for the disk,
/// unless its name contains `cached`.
/// Shape: each `key` is well-formed.
namespace jindou::actors::http {

/// Creates the folder, and removes the unfinished uploads of an earlier run.
std::error_code prepare_file_folder(const std::string& folder);

/// True if the folder has any stored file. It stops at the first one.
bool has_stored_files(const std::string& folder);

/// Removes the `incoming_file::draft` of an upload that may still be running,
/// and frees its space. That upload can then no longer be published.
std::error_code remove_draft(const std::string& path);

/// The same for all uploads of a key.
std::error_code remove_drafts(const std::string& folder, std::string_view key);

/// An upload in the temporary folder. It is removed unless it is published.
class incoming_file {
public:
  incoming_file(const std::string& folder, std::string_view key);
  ~incoming_file();

  incoming_file(const incoming_file&) = delete;
  incoming_file& operator=(const incoming_file&) = delete;

  /// Returns its path in the temporary folder, which no other upload has.
  const std::string& draft() const {
    return draft_;
  }

  /// Errors: `file_exists` if the key already has a file.
  std::error_code create();

  /// Errors: `cancellation` if the draft was removed.
  std::error_code append(std::string_view bytes);

  /// Makes the file durable under its key. After an error, the key does not
  /// have this file.
  /// Errors: `file_exists` if another upload was faster, and as for `append`.
  std::error_code publish();

  /// Returns `file_exists` if the key has a file, or else `operation_canceled`.
  std::error_code cancellation() const;

  void discard();

private:
  std::error_code move_into_place();

  std::string folder_;
  std::string path_;
  std::string draft_;
  bool has_draft_ = false;
  int descriptor_ = -1;
  std::uint64_t size_ = 0;
  std::uint64_t flushed_ = 0;
};

/// A stored file that is open for a download.
class outgoing_file {
public:
  outgoing_file(const std::string& folder, std::string_view key);
  ~outgoing_file();

  outgoing_file(const outgoing_file&) = delete;
  outgoing_file& operator=(const outgoing_file&) = delete;

  /// Returns false if only `open` can tell. A change of threads costs more
  /// than the download of a small file that the kernel has in memory.
  bool open_cached();

  /// Errors: `no_such_file_or_directory` if the key has no file.
  std::error_code open();

  /// Reads what the kernel has in memory, and returns its size. That can be 0.
  std::size_t read_cached(std::uint64_t offset, std::span<char> to) const;

  /// Fills `to`.
  std::error_code read(std::uint64_t offset, std::span<char> to) const;

  std::uint64_t size() const {
    return size_;
  }

  /// Returns the value of the header `ETag`.
  std::string entity_tag() const;

private:
  std::error_code adopt(int descriptor);

  std::string path_;
  int descriptor_ = -1;
  std::uint64_t size_ = 0;
  std::int64_t written_at_ = 0;
};

} // namespace jindou::actors::http
