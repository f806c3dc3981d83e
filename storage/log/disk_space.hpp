#pragma once

#include <cstdint>
#include <string>

namespace jindou::storage {

/// How much of the disk belongs to bad days. Units: bytes.
struct space_limits {
  /// With less than this free nothing new is taken; 0 = only when a write has
  /// found no space.
  std::uint64_t free_min = 0;
  /// Held back in a file of its own.
  std::uint64_t reserve = 0;
};

/// Says whether the store may take anything new, from what is free on its disk
/// and what its reserve holds: acts before a write must fail.
class disk_space {
public:
  explicit disk_space(space_limits limits) : limits_(limits) {
    // nop
  }

  /// Nothing new may be taken.
  bool low() const {
    return low_;
  }

  /// Not even small writes, such as bans and removals, have space.
  bool exhausted() const {
    return exhausted_;
  }

  /// A write found no space.
  void refused() {
    low_ = exhausted_ = true;
  }

  /// Sets the size of the free pages inside the store. Call it before
  /// `measured`.
  void free_pages(std::uint64_t bytes) {
    free_pages_ = bytes;
  }

  /// Sets the size of the backups that the node deletes to make space. Call it
  /// before `measured`.
  void spare_backups(std::uint64_t bytes) {
    spare_backups_ = bytes;
  }

  /// Returns the part of the free pages that counts as free space. It is 0 if
  /// the disk itself lacks the space for the write-ahead log.
  std::uint64_t reusable() const;

  /// Hears what is free and what the reserve holds. While `stuck`, a write that
  /// found no space still waits, whatever seems to be free.
  void measured(std::uint64_t free, std::uint64_t reserved, bool stuck = false);

  /// Whether the reserve can be made whole and leave what must be free.
  bool has_space_for_reserve() const;

  /// What of the free space came out of the reserve, and goes back there.
  std::uint64_t owed() const;

  /// Says what is missing and which option asks for it.
  std::string what_lacks() const;

private:
  std::uint64_t wanted() const;
  std::uint64_t wanted_outside() const;

  space_limits limits_;
  std::uint64_t free_ = 0;
  std::uint64_t reserved_ = 0;
  std::uint64_t free_pages_ = 0;
  std::uint64_t spare_backups_ = 0;
  bool low_ = false;
  bool exhausted_ = false;
};

} // namespace jindou::storage
