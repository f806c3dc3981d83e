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

  /// True if a further upload leaves enough space for messages and backups.
  bool fits(std::uint64_t size) const;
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

/// Counts the running transfers of the node, of each address and of each user.
class transfer_places {
public:
  struct bounds {
    std::size_t of_node = 0;
    std::size_t of_address = 0;
    std::size_t of_user = 0;
  };

  /// Who makes a transfer. An empty `user` has no limit.
  struct holder {
    std::string address;
    std::string user = {};
  };

  enum class shortage : std::uint8_t { none, of_node, of_address, of_user };

  explicit transfer_places(bounds most) : most_(most) {
    // nop
  }

  /// Takes a place, unless a limit is reached.
  shortage enter(const holder& x);

  /// Shape: `enter` has given `x` a place.
  void leave(const holder& x);

private:
  bounds most_;
  std::size_t count_ = 0;
  std::map<std::string, std::size_t> by_address_;
  std::map<std::string, std::size_t> by_user_;
};

} // namespace jindou::actors::http
