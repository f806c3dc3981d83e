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

  /// A write found no space.
  void refused() {
    low_ = true;
  }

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

  space_limits limits_;
  std::uint64_t free_ = 0;
  std::uint64_t reserved_ = 0;
  bool low_ = false;
};

} // namespace jindou::storage
