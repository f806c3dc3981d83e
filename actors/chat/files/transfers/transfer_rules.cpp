#include "actors/chat/files/transfers/transfer_rules.hpp"

#include <algorithm>

namespace jindou::actors::http {

namespace {

using place_counts = std::map<std::string, std::size_t>;

std::size_t places_of(const place_counts& all, const std::string& name) {
  const auto found = all.find(name);
  return found == all.end() ? 0 : found->second;
}

void free_place_of(place_counts& all, const std::string& name) {
  const auto found = all.find(name);
  if (found != all.end() && --found->second == 0)
    all.erase(found);
}

} // namespace

std::uint64_t file_space::wanted(std::uint64_t size) const {
  auto kept = 2 * store_free_min;
  if (has_backups)
    kept = std::max(kept, backup_free_min) + next_backup + running + size;
  return kept + unwritten + size;
}

bool file_space::fits(std::uint64_t size) const {
  const auto available = free + spare_backups;
  return size <= available && wanted(size) <= available;
}

bool file_space::fits_at_once(std::uint64_t size) const {
  return fits(size) && store_free_min + unwritten + size <= free;
}

bool inode_space::fits_a_file() const {
  const auto kept = std::min(total / 10, kept_max);
  return total == 0 || free >= kept + (per_file * (backup_files + 1));
}

transfer_pace::transfer_pace(std::chrono::milliseconds patience,
                             std::int64_t position, std::int64_t now)
    : patience_(patience.count()),
      began_(now),
      step_began_(now),
      position_(position) {
  // nop
}

bool transfer_pace::allows(std::int64_t position, std::int64_t now) {
  moved_ += std::max<std::int64_t>(position - position_, 0);
  position_ = position;
  if (moved_ >= step_bytes)
    excuse(now);
  return now - step_began_ < patience_ && now - began_ < time_max.count();
}

void transfer_pace::excuse(std::int64_t now) {
  step_began_ = now;
  moved_ = 0;
}

transfer_places::transfer_places(bounds most) : most_(most) {
  const auto half = (most.of_node + 1) / 2;
  most_.of_address = std::min(most.of_address, half);
  most_.of_file = std::min(most.of_file, half);
}

transfer_places::shortage transfer_places::enter(const holder& x) {
  if (count_ >= most_.of_node)
    return shortage::of_node;
  if (!x.user.empty() && places_of(by_user_, x.user) >= most_.of_user)
    return shortage::of_user;
  if (places_of(by_address_, x.address) >= most_.of_address)
    return shortage::of_address;
  if (!x.file.empty() && places_of(by_file_, x.file) >= most_.of_file)
    return shortage::of_file;
  ++count_;
  ++by_address_[x.address];
  if (!x.user.empty())
    ++by_user_[x.user];
  if (!x.file.empty())
    ++by_file_[x.file];
  return shortage::none;
}

void transfer_places::leave(const holder& x) {
  --count_;
  free_place_of(by_address_, x.address);
  free_place_of(by_user_, x.user);
  free_place_of(by_file_, x.file);
}

} // namespace jindou::actors::http
