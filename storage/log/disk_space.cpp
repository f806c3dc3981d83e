#include "storage/log/disk_space.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

/// Enough for a few flushes, where no bound is set.
constexpr std::uint64_t least_space = 1 << 20;

std::string mib(std::uint64_t bytes) {
  return std::to_string(bytes >> 20) + " MiB";
}

} // namespace

void disk_space::measured(std::uint64_t free, std::uint64_t reserved,
                          bool stuck) {
  free_ = free;
  reserved_ = reserved;
  // Until their deletion, the disk itself must have space for the writes.
  const auto spare = free >= wanted_outside() ? spare_backups_ : 0;
  low_ = free + reusable() + spare < (low_ ? wanted() : limits_.free_min)
         || (low_ && stuck);
  exhausted_ = low_ && (stuck || free < least_space);
}

std::uint64_t disk_space::reusable() const {
  return free_ >= wanted_outside() ? free_pages_ : 0;
}

bool disk_space::has_space_for_reserve() const {
  return owed() == 0 || free_ >= limits_.free_min + owed();
}

std::string disk_space::what_lacks() const {
  auto needed = wanted();
  const auto there = free_ + free_pages_;
  if (there >= needed && free_ < wanted_outside())
    return mib(wanted_outside() - free_ + (1 << 20) - 1)
           + " of disk space are missing: " + mib(free_)
           + " are free outside the store, storage.free-bytes-min asks for "
           + mib(wanted_outside()) + " there";
  if (there >= needed)
    return "the disk, or a quota, has no room for a write";
  auto option = owed() > 0 ? "storage.reserve-bytes" : "a flush";
  if (needed == limits_.free_min)
    option = "storage.free-bytes-min";
  // Enough space outside the store also lets its free pages count.
  const auto lacking = std::max(
    needed - there, wanted_outside() - std::min(free_, wanted_outside()));
  auto missing = lacking + (1 << 20) - 1; // rounded up
  return mib(missing) + " of disk space are missing: " + mib(there)
         + " are free, " + option + " asks for " + mib(needed);
}

std::uint64_t disk_space::owed() const {
  return limits_.reserve - std::min(limits_.reserve, reserved_);
}

/// Messages may not eat what the reserve gave for more important things.
std::uint64_t disk_space::wanted() const {
  return std::max(limits_.free_min, owed() + least_space);
}

/// The write-ahead log, the search index and the node's other files cannot use
/// the free pages of the store. By default, this leaves them 256 MiB.
std::uint64_t disk_space::wanted_outside() const {
  return std::max(limits_.free_min / 8, least_space);
}

} // namespace jindou::storage
