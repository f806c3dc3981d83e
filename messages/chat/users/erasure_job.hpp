#pragma once

#include "messages/basics/ids.hpp"
#include "messages/catalog/command.hpp"
#include "messages/catalog/look_up.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// The durable job that erases a user. It consists of control values in the
/// user's Raft group, which is called its home. Each value has one writer, so
/// no write needs a lock:
///
///     erasing/KEY/START/uid   the uid, until all data is hidden. From feature
///     level 5 on, the name can end
///                             with a digit for the `erasure_exceptions`
///     erasing/KEY/START/g5    the progress of the leader of group 5
///     erasing/KEY/START/q2    the rounds that node 2 knows to be finished, one
///                             byte for each group. From feature level 10 on,
///                             it replaces `g5` if a round has changed nothing
///     erasing/KEY/START/all   the counts, from when all data is hidden
///     erasing/KEY/START/files the prefix of files that need a second scan
///     erasing/KEY/START/n2    node 2 has erased the data from its files
///     erased/KEY              the result, which replaces all of the above
///
/// KEY is `erasure_key`, and START is the time of the request. All of this file
/// is pure.
///
/// The job that erases a group has the values `uid`, `all` and `n2` below
/// `erasing-group/`. Its uid is the group's id, and its START is the group's
/// next generation. Its result is the `erased_group_row`.
namespace jindou {

constexpr std::string_view running_erasure_prefix = "erasing/";
constexpr std::string_view finished_erasure_prefix = "erased/";
constexpr std::string_view group_erasure_prefix = "erasing-group/";

/// The maximum number of unfinished jobs below feature level 10. Each node
/// reads their values several times per second, which takes the applier up to
/// 2 ms.
constexpr std::size_t running_erasures_max = 64;

/// From level 10 on, one of `homes` Raft groups accepts further jobs until it
/// has this many. So the read of one home has the same limit.
constexpr std::size_t erasures_per_home_max(std::size_t homes) {
  return std::min(2'048 / homes, running_erasures_max);
}

/// The same for the jobs of groups that one of `homes` Raft groups can have.
/// They have no values for their progress.
constexpr std::size_t group_erasures_per_home_max(std::size_t homes) {
  return std::max<std::size_t>(4'096 / homes, 16);
}

/// The number of results that each Raft group keeps.
constexpr std::size_t finished_erasures_max = 256;

/// A round scans all groups once. The second one finds what other groups have
/// written meanwhile, such as conversations. The maximum ends a job although
/// others keep writing to the user.
constexpr std::uint32_t erasure_rounds_min = 2;
constexpr std::uint32_t erasure_rounds_max = 5;

/// Returns the first 32 hex digits of the SHA-256 of a uid.
std::string erasure_key(std::string_view uid);

/// What an erasure leaves, so that it frees no offender.
struct erasure_exceptions {
  /// Open reports about the user keep their evidence until they are closed.
  bool keeps_reports = false;
  /// The user's sanctions in groups stay. Only a silence keeps the uid.
  bool keeps_removals = false;
};

/// Returns the commands that start a job and delete the user's tokens.
/// Units: `now` in ms since 1970.
std::vector<command::any> start_of_erasure(const std::string& uid,
                                           std::uint64_t now,
                                           erasure_exceptions kept = {});

/// Returns the `erasure_job::name` of the erasure of a group.
std::string group_erasure_name(std::string_view id, std::uint64_t generation);

/// Returns the first value of that job.
command::control_put start_of_group_erasure(const std::string& id,
                                            std::uint64_t generation);

struct erasure_counts {
  std::uint64_t messages = 0;
  std::uint64_t chats = 0;
  std::uint64_t memberships = 0;

  bool operator==(const erasure_counts&) const = default;
};

/// The progress of one job in one Raft group.
struct erasure_part {
  /// The number of finished rounds.
  std::uint32_t rounds = 0;
  /// The last round that has changed something, or 0.
  std::uint32_t changed_in = 0;
  erasure_counts counts = {};

  /// Counts the result of a command of the round after `rounds`.
  void count(const command::any& x, const command::applied& outcome);
};

/// The result of a finished job. Units: ms since 1970.
struct finished_erasure {
  std::uint64_t started = 0;
  std::uint64_t finished = 0;
  erasure_counts counts = {};
};

finished_erasure finished_erasure_in(std::string_view value);

/// Returns the commands that drop the oldest `results` of a home, so that it
/// has room for `count` more.
std::vector<command::any> room_for_results(std::span<const named_value> results,
                                           std::size_t count);

/// An unfinished job, as its control values describe it.
struct erasure_job {
  group_id home = 0;
  /// The common beginning of the names of its values.
  std::string name;
  std::string key;
  /// Units: ms since 1970.
  std::uint64_t started = 0;
  /// It is empty from when all data is hidden.
  std::string uid = {};
  std::map<group_id, erasure_part> parts = {};
  std::optional<erasure_counts> totals = {};
  std::set<node_id> confirmed = {};
  /// The names of all its values.
  std::vector<std::string> values = {};
  /// The `files_prefix_of` the user, until no forward can add a hold any more.
  std::string files_prefix = {};
  erasure_exceptions kept = {};
  /// The highest bytes of the values `q`. Group 1 has the first.
  std::vector<std::uint8_t> known_rounds = {};

  bool is_hiding() const {
    return !uid.empty();
  }

  /// True if these are only values that were written after the job had ended.
  bool is_leftover() const {
    return uid.empty() && !totals;
  }

  erasure_part part_of(group_id group) const;
  erasure_counts counts() const;

  /// Returns the round that groups 1 to `groups` have to finish next, counted
  /// from 1. Returns 0 if no further round is needed.
  std::uint32_t round(group_id groups) const;

  /// Returns those of `members` that have not confirmed the erasure.
  std::vector<node_id> pending(std::vector<node_id> members) const;

  command::any progress(group_id group, const erasure_part& x) const;

  /// Stores the rounds of `quiet`, whose last rounds have changed nothing.
  /// Shape: all groups have feature level 10.
  command::any
  quiet_progress(node_id node,
                 const std::map<group_id, erasure_part>& quiet) const;

  command::any confirmation(node_id node) const;

  /// The following return commands for the leader of `home`. The job stays
  /// valid if only the first few of them are applied.
  std::vector<command::any> end_of_hiding(bool has_files = false) const;
  std::vector<command::any> end_of_file_scans() const;
  std::vector<command::any> removal() const;

  /// Stores the result. Propose `room_for_results` first.
  std::vector<command::any> end(std::uint64_t now) const;
};

/// Returns the jobs that the values with `prefix` describe.
/// Those of one user are sorted by their start.
std::vector<erasure_job> erasure_jobs_in(std::span<const named_value> all,
                                         std::string_view prefix
                                         = running_erasure_prefix);

} // namespace jindou
