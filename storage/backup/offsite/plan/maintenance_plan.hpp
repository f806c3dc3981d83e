#pragma once

#include "messages/basics/result.hpp"
#include "storage/backup/offsite/plan/spans.hpp"

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

/// Decides what a node uploads and deletes. Pure.
/// Units: times are ms since 1970.
namespace jindou::storage::offsite {

constexpr std::uint64_t day_ms = 86'400'000;

/// A restore can go back at least this far.
constexpr std::uint64_t history_kept_ms = 7 * day_ms;

/// The first scheduled backup after this time becomes a base. With one backup a
/// day, that is the one of the same weekday.
constexpr std::uint64_t base_interval_ms = (7 * day_ms) - (day_ms / 2);

/// A run that is alive writes at least one base in this time.
constexpr std::uint64_t run_silence_max_ms = 9 * day_ms;

/// A smaller log is replayed in seconds, however small its base is.
constexpr std::uint64_t outgrowing_log_bytes_min = 64 << 20;

/// Such an object is from a time when a clock was wrong.
inline bool is_from_future(const stored_object& x, std::uint64_t now_ms) {
  return x.written_ms > now_ms + day_ms;
}

/// Only such a base can replace older ones.
inline bool is_proved(const stored_base& x) {
  return x.is_checked && x.head().is_partial == 0;
}

/// A scheduled backup on the node's disk.
struct local_base {
  std::string path;
  std::uint64_t begun_ms = 0;
  std::uint64_t segment = 0;
  bool is_partial = false;
  /// It was finished before this time.
  std::uint64_t seen_ms = 0;
};

/// True if `x` must become the next base of `span`.
bool is_base_due(const offsite_span& span, const local_base& x);

/// Returns the start of a new run. It is after all that its data directory has
/// written, so that a corrected clock does not look like a second node.
std::uint64_t start_of_run(const object_list& all, const std::string& data_uuid,
                           std::uint64_t now_ms);

/// True if two runs write under the identity of `own`, or have done so lately.
/// Two of the `known` runs do not count, because only a wrong clock lets them
/// overlap.
bool has_second_writer(const object_list& all, const run_id& own,
                       std::uint64_t now_ms,
                       const std::set<run_id>& known = {});

/// What a node or the operator deletes, in this order. An interruption leaves
/// no base that lacks a part of itself, and no file without a history.
struct deletion {
  std::string data_uuid;
  object_refs heads = {};
  /// Then come the files that no other object of the data directory needs.
  bool has_files = false;
  object_refs others = {};
  /// True if nothing of the data directory stays.
  bool is_whole = false;

  bool is_empty() const {
    return heads.empty() && others.empty();
  }
};

/// Returns all objects of a data directory.
deletion objects_of(const std::string& data_uuid, const object_list& all);

/// Returns what the node that writes `own` needs no longer. `now_ms` is a
/// `deletion_time`.
deletion expired_objects(const object_list& all,
                         const std::vector<offsite_span>& spans,
                         const offsite_span& own, std::uint64_t now_ms);

/// Returns what only the span `name` needs. The name can also be the UUID of a
/// data directory. `current_history` is the one that this node writes, or 0.
/// Errors: why the history must stay.
jindou::result<deletion, std::string> removal_of(const std::string& name,
                                                 const object_list& all,
                                                 std::uint64_t current_history,
                                                 std::uint64_t now_ms);

/// Returns when `expired_objects` can next find something, if the node is idle.
std::uint64_t next_expiry(const std::vector<offsite_span>& spans,
                          const std::string& data_uuid, std::uint64_t now_ms);

/// Returns the groups of parts that each become one object.
std::vector<object_refs> parts_to_join(const offsite_span& own);

/// Returns the name of the object with the content of `parts`.
log_part joined_part(const object_refs& parts);

struct oldest_history {
  /// The argument for `--remove-history`.
  std::string name;
  std::uint64_t since_ms = 0;
};

/// Finds the oldest text of any data directory.
std::optional<oldest_history> oldest_in(const object_list& all,
                                        const std::vector<offsite_span>& spans);

} // namespace jindou::storage::offsite
