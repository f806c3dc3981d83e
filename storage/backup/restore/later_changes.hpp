#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"
#include "messages/log/commands/command.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

namespace jindou::storage::backup_log {

enum class change_kind : std::uint8_t {
  user_erased,
  group_erased,
  banned,
  send_banned,
  frozen,
  disbanded,
};

constexpr std::size_t change_kinds = 6;

struct later_change {
  change_kind kind = change_kind::user_erased;
  /// A user is a channel of type 1 (person) whose id is the uid.
  channel_key subject;
  /// Units: ms since 1970.
  std::uint64_t time_ms = 0;

  bool operator==(const later_change&) const = default;
};

/// Collects the erasures and bans that a restore undoes, because they follow
/// its moment. It does not know whether the replicas have rejected one. Pure.
class later_changes {
public:
  /// Each kind has its own limit, so that a flood of one hides no other.
  static constexpr std::size_t listed_per_kind_max = 1'000;

  /// Takes a log record. A change that a later record lifts leaves the list.
  void add(byte_span rec, std::uint64_t time_ms);

  /// Returns the changes in the order of their times.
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
  void note(change_kind kind, const channel_key& subject, bool is_on);
  void add_command(const command::any* x);
  void note_flags(const channel_key& subject, std::uint32_t written,
                  std::uint32_t raised);

  std::array<std::map<channel_key, std::uint64_t>, change_kinds> times_;
  std::uint64_t now_ms_ = 0;
  std::uint64_t unlisted_ = 0;
  std::uint64_t deletions_ = 0;
};

} // namespace jindou::storage::backup_log
