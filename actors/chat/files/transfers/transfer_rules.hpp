#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>

/// Decides which uploads and downloads may begin and continue. Pure.
namespace jindou::actors::http {

/// The state of the disk of `files.dir`. Units: bytes.
struct file_space {
  std::uint64_t free = 0;
  /// The option `storage.free-bytes-min`.
  std::uint64_t store_free_min = 0;
  /// The size of the running uploads, and their part that is not yet written.
  std::uint64_t running = 0;
  std::uint64_t unwritten = 0;
  /// The next two count only if this is true.
  bool has_backups = false;
  std::uint64_t next_backup = 0;
  /// The option `backup.free-bytes-min`.
  std::uint64_t backup_free_min = 0;
  /// The old backups that the node deletes to make space.
  std::uint64_t spare_backups = 0;

  /// Returns the free space that a further upload needs.
  std::uint64_t wanted(std::uint64_t size) const;

  /// True if a further upload leaves enough space for messages and backups.
  bool fits(std::uint64_t size) const;

  /// True if it also leaves the space of messages before any backup is deleted.
  bool fits_at_once(std::uint64_t size) const;
};

/// The inodes of the disk of `files.dir`. Even an empty file takes some.
struct inode_space {
  /// A file can need two new folders, and so can its copy in a backup.
  static constexpr std::uint64_t per_file = 3;

  /// The store and the other programs keep a tenth of all, but at most these.
  static constexpr std::uint64_t kept_max = 100'000;

  /// It is 0 if the file system has no fixed number of inodes.
  std::uint64_t total = 0;
  std::uint64_t free = 0;
  /// The number of files that the next backup writes to the same disk.
  std::uint64_t backup_files = 0;

  /// True if a further upload leaves enough inodes for messages and backups.
  bool fits_a_file() const;
};

/// Finds a transfer that has stalled, so that nobody keeps a place by moving
/// next to nothing. Units: ms, by a monotonic clock.
class transfer_pace {
public:
  /// A transfer must move this much within each `patience`.
  static constexpr std::int64_t step_bytes = 16 << 10;

  /// The sweeper expects that no upload arrives later than a day after its
  /// address was signed.
  static constexpr std::chrono::milliseconds time_max = std::chrono::hours{12};

  transfer_pace(std::chrono::milliseconds patience, std::int64_t position,
                std::int64_t now);

  /// Returns false if the transfer must end. `position` counts the moved bytes.
  /// It may be an estimate that sometimes goes back.
  bool allows(std::int64_t position, std::int64_t now);

  /// Starts the wait again, because the node has caused the delay.
  void excuse(std::int64_t now);

private:
  std::int64_t patience_;
  std::int64_t began_;
  std::int64_t step_began_;
  std::int64_t position_;
  std::int64_t moved_ = 0;
};

/// Counts the running transfers of the node, of each address, of each user and
/// of each file.
class transfer_places {
public:
  struct bounds {
    std::size_t of_node = 0;
    std::size_t of_address = 0;
    std::size_t of_user = 0;
    std::size_t of_file = 0;
  };

  /// Who makes a transfer. An empty `user` or `file` has no limit.
  struct holder {
    std::string address;
    std::string user = {};
    std::string file = {};
  };

  enum class shortage : std::uint8_t {
    none,
    of_node,
    of_address,
    of_user,
    of_file,
  };

  /// An address and a file get at most half of the places of the node, also if
  /// a low limit of open files has reduced these.
  explicit transfer_places(bounds most);

  /// Takes a place, unless a limit is reached.
  shortage enter(const holder& x);

  /// Shape: `enter` has given `x` a place.
  void leave(const holder& x);

private:
  bounds most_;
  std::size_t count_ = 0;
  std::map<std::string, std::size_t> by_address_;
  std::map<std::string, std::size_t> by_user_;
  std::map<std::string, std::size_t> by_file_;
};

} // namespace jindou::actors::http
