#pragma once

#include "storage/backup/base/copy_manifest.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace jindou::app {

/// How far a backup is.
struct backup_state {
  enum class step { none, copying, checking, done, failed };
  backup_state::step at = step::none;
  std::string dir;
  /// Units: bytes.
  std::uint64_t done = 0;
  std::uint64_t total = 0;
  /// Why it failed.
  std::string why;
  /// What is known to be damaged in the store that was copied, in words.
  std::string damage;
  /// The other members did not say that this one had everything.
  bool behind = false;
  /// The number of the users' files in the backup.
  std::uint64_t files = 0;
  /// Says why the backup lacks files, or is empty. Its store can still be good.
  std::string partial = {};
  storage::missing_files missing = {};

  bool is_under_way() const {
    return at == step::copying || at == step::checking;
  }

  bool good() const {
    return at == step::done && damage.empty() && !behind;
  }
};

/// JSON of a state, as `GET /backup` answers.
std::string backup_json(const backup_state& x);

/// Explains `backup_state::behind`.
constexpr std::string_view backup_behind_words
  = "this member could not catch up with a majority: the backup may lack "
    "acknowledged messages";

/// Units: seconds since 1970.
std::int64_t backup_clock_s();

} // namespace jindou::app
