#pragma once

#include "actors/basics/net/loop_gate.hpp"
#include "actors/chat/files/transfers/transfer_rules.hpp"
#include "actors/chat/files/transfers/unfinished_uploads.hpp"
#include "messages/basics/result.hpp"
#include "messages/chat/files/file_status.hpp"
#include "messages/chat/files/uploader.hpp"
#include "messages/options.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace jindou::actors::http {

/// The code and the text of status 507.
constexpr std::string_view files_full_code = "files_full";
constexpr std::string_view files_full_text
  = "the server has too little disk space for this file";

/// The store for files on the node's disk: its folder, the secret of its
/// addresses, and its free space. Any thread may use it.
class disk_files {
public:
  struct parts {
    shared_options config;
    std::shared_ptr<file_status> status;
    std::string folder = {};
    /// The content of the file `files.secret`.
    std::string secret = {};
    /// Returns `node_port::external_ms`, by which addresses expire.
    std::function<std::int64_t()> now_ms;
    /// Each transfer has an open file, besides its socket.
    std::size_t transfers_max = 0;
    /// Calls `may_store_file` on the loop of the caller.
    std::function<waiting<result<bool>>(std::shared_ptr<loop_gate>,
                                        std::string key, uploader by)>
      may_store = {};
    /// Returns the size of the old backups that `make_space` can delete.
    std::function<std::uint64_t()> spare_backup_bytes = [] { return 0U; };
    /// Gets the free bytes that an upload needs. It blocks.
    std::function<void(std::uint64_t)> make_space = [](std::uint64_t) {};
    /// Gets the key of each stored upload. It may block.
    std::function<void(const std::string&)> note_stored
      = [](const std::string&) {};
  };

  /// A larger upload that does not fit is no sign of a full disk. One user can
  /// announce any size up to `files.bytes-max`, whose default this is.
  static constexpr std::uint64_t usual_bytes_max = 100 << 20;

  /// Counts a running upload against the free space, until it is destroyed.
  class reservation {
  public:
    reservation(disk_files& of, std::uint64_t size);
    ~reservation();

    reservation(const reservation&) = delete;
    reservation& operator=(const reservation&) = delete;

    /// Reports bytes that the free space of the disk now reflects.
    void note_written(std::uint64_t bytes);

  private:
    disk_files& of_;
    std::uint64_t size_;
    std::uint64_t unwritten_;
  };

  explicit disk_files(parts x);

  const parts& given() const {
    return given_;
  }

  unfinished_uploads& unfinished() {
    return unfinished_;
  }

  /// True if a further upload of `size` bytes fits.
  bool admits(std::uint64_t size);

  /// The same for an upload that has its reservation. Of two uploads that begin
  /// together, at least one thus counts the other. It can delete old backups,
  /// so it blocks.
  bool admits_reserved(std::uint64_t size);

  /// Updates `file_status::is_full`. It stays true until the last rejected
  /// upload would fit, or one of `usual_bytes_max`.
  void check_space();

private:
  struct disk_state {
    file_space space;
    inode_space inodes;
  };

  std::optional<disk_state> measure(std::uint64_t reserved) const;
  bool fits(std::uint64_t size) const;
  bool note_result(std::uint64_t size, bool has_space);

  const parts given_;
  unfinished_uploads unfinished_;
  std::atomic<std::uint64_t> running_{0};
  std::atomic<std::uint64_t> unwritten_{0};
  std::atomic<std::uint64_t> rejected_size_{0};
};

} // namespace jindou::actors::http
