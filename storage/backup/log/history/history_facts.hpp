#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// What a history says about itself, so that a restore can choose one without
/// a clock. A *position* is the sum of the last log indexes of all Raft groups.
/// Pure. Units: times are ms since 1970.
namespace jindou::storage::backup_log {

/// The limit of each list in this file.
constexpr std::size_t history_list_max = 64;

/// How far a history is written. Its off-site copy has the same bytes.
struct history_end {
  std::uint64_t segment = 0;
  std::uint64_t bytes = 0;

  auto operator<=>(const history_end&) const = default;
};

struct earlier_history {
  std::string id;
  history_end end;

  bool operator==(const earlier_history&) const = default;
};

/// Where a history comes from. It never changes.
struct history_descent {
  /// The history that had the first state of this one, or "".
  std::string predecessor = {};
  /// The position at which this history begins.
  std::uint64_t position = 0;
  /// The histories that existed when this one began, with their ends then. One
  /// that has grown since belongs to a node that still ran.
  std::vector<earlier_history> earlier = {};
  /// The UUIDs of the data directories that the store was restored from.
  std::vector<std::string> ancestors = {};

  /// Adds a history, or raises its end. A full list drops its first item.
  void add_earlier(const std::string& id, history_end end);

  void add_ancestor(const std::string& data_uuid);

  bool operator==(const history_descent&) const = default;
};

/// A time in which a member did not know that it had all committed entries.
/// Both limits are outside of it.
struct absence {
  static constexpr std::uint64_t open = UINT64_MAX;

  std::uint64_t from_ms = 0;
  std::uint64_t until_ms = open;

  bool operator==(const absence&) const = default;
};

/// The state of a history after one of its frames.
struct history_tally {
  std::uint64_t position = 0;
  /// About so many messages were sent. Deleted ones can count too.
  std::uint64_t messages = 0;
  /// A hash of `member_list::origin`, or 0 for a single node.
  std::uint64_t cluster = 0;
  /// In ascending order. Only the last one can be open.
  std::vector<absence> absences = {};

  /// Adds an absence, or ends the open one. A full list joins its first two.
  void add(absence x);

  /// Returns the absence that has this time, or nothing.
  std::optional<absence> absence_at(std::uint64_t time_ms) const;

  bool operator==(const history_tally&) const = default;
};

/// Finds the absences of a running member from its read barriers.
class absence_watch {
public:
  /// Barriers are a second apart, and an election takes one more.
  static constexpr std::uint64_t lag_ms_max = 3'000;

  /// Notes that at `answered_ms`, the member had all entries that were
  /// acknowledged before `asked_ms`.
  void confirm(std::uint64_t asked_ms, std::uint64_t answered_ms);

  /// The member has all entries up to this time. It is 0 after a start.
  std::uint64_t confirmed_ms() const {
    return confirmed_ms_;
  }

  /// Returns the absences that the log does not have yet, and the open one.
  /// That of a start begins at 0.
  std::vector<absence> absences(std::uint64_t now_ms) const;

  /// Notes that the log has these results of `absences`.
  void forget(const std::vector<absence>& written);

private:
  std::uint64_t confirmed_ms_ = 0;
  history_tally ended_;
};

} // namespace jindou::storage::backup_log
