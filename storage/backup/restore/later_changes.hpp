#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"
#include "messages/catalog/command.hpp"
#include "storage/backup/restore/revoked_rights.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace jindou::storage::backup_log {

struct later_change {
  change_kind kind = change_kind::user_erased;
  /// A user is a channel of type 1 (person) whose id is the uid.
  channel_key subject;
  /// Units: ms since 1970.
  std::uint64_t time_ms = 0;
  std::string detail = {};

  bool operator==(const later_change&) const = default;
};

/// Collects the erasures and the losses of rights that a restore undoes,
/// because they follow its moment. It does not know whether the replicas have
/// rejected one, or whether it has changed anything. Pure.
class later_changes {
public:
  /// Each kind has its own limit, so that a flood of one hides no other.
  static constexpr std::size_t listed_per_kind_max = 1'000;

  /// Takes a log record. A change that a later record lifts leaves the list.
  void add(byte_span rec, std::uint64_t time_ms);

  /// Returns the changes in the order of their times, but the routine ones
  /// last.
  std::vector<later_change> listed() const;

  /// The number of changes beyond the limit.
  std::uint64_t unlisted() const {
    return unlisted_;
  }

  /// The number of messages that were recalled or deleted.
  std::uint64_t deletions() const {
    return deletions_;
  }

private:
  struct noted_change {
    std::uint64_t time_ms = 0;
    /// The replicas then reject a user who tries to lift it.
    bool by_back_end = false;
  };

  bool has_user(change_kind kind, const channel_key& x) const;
  /// The line of an erasure stands for all its steps.
  bool is_step_of_erasure(const right_change& x) const;
  void note(const right_change& x, std::uint64_t time_ms);

  /// For each kind, the times by subject and detail.
  std::array<std::map<std::pair<channel_key, std::string>, noted_change>,
             change_kinds>
    times_;
  std::uint64_t unlisted_ = 0;
  std::uint64_t deletions_ = 0;
};

} // namespace jindou::storage::backup_log
