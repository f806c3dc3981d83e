#include "storage/backup/base/spare_backups.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

/// Sums up the backups that are newer than a certain one.
struct newer_backups {
  bool has_good = false;
  /// True if a good one has all files.
  bool has_complete = false;

  static bool is_good(const backup_facts& x) {
    return x.is_own && !x.is_suspect && !x.is_corrupt;
  }

  void add(const backup_facts& x, backup_proof proof) {
    if (!is_good(x) || (!x.is_verified && proof == backup_proof::verified))
      return;
    has_good = true;
    has_complete = has_complete || !x.files.is_partial;
  }

  bool replace(const backup_facts& x) const {
    return is_good(x) && !x.files.is_partial ? has_complete : has_good;
  }
};

/// The operator may then need any older backup to repair the store.
bool newest_backup_is_suspect(std::span<const backup_facts> all) {
  if (all.empty() || all.front().follows_ahead)
    return !all.empty() && all.front().is_suspect;
  const auto ahead = std::ranges::find_if(all, &backup_facts::is_ahead);
  return all.front().is_suspect || (ahead != all.end() && ahead->is_suspect);
}

} // namespace

std::vector<std::size_t> spare_backups(std::span<const backup_facts> all,
                                       backup_proof proof) {
  std::vector<std::size_t> res;
  if (newest_backup_is_suspect(all))
    return res;
  // Either of the two sequences can have the newest data.
  newer_backups in_time;
  newer_backups ahead;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto& x = all[i];
    auto& newer = x.is_ahead ? ahead : in_time;
    if (x.is_own && newer.replace(x) && !x.is_read && x.last_copy.empty())
      res.push_back(i);
    newer.add(x, proof);
    if (x.follows_ahead)
      ahead.add(x, proof);
  }
  std::ranges::reverse(res);
  return res;
}

std::uint64_t spare_backup_bytes(std::span<const backup_facts> all,
                                 backup_proof proof) {
  std::uint64_t res = 0;
  for (const auto i : spare_backups(all, proof))
    res += all[i].freed_bytes;
  return res;
}

} // namespace jindou::storage
