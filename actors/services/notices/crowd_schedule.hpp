#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/log/changes/chat_change.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace jindou::actors {

/// The number of watching connections on one node, by the id of their group.
using watcher_counts = std::map<std::string, std::uint32_t>;

/// Shape: for each group, its count (u32), and the length (u32) and the text of
/// its id. It ends at `limits::push_bytes_max`.
byte_vector encode_watcher_counts(const watcher_counts& x);
std::optional<watcher_counts> decode_watcher_counts(byte_span x);

/// What has changed in a group since its last event.
struct group_changes {
  std::string id;
  bool pins = false;
  /// The reaction number before the first change of a reaction or a vote.
  std::optional<std::uint32_t> reactions_after = {};
};

/// Decides when a group gets the event `group_state`, and adds up its watchers
/// on all nodes. The first change is due at once. All changes within the next
/// interval are merged into one event at its end. Pure.
class crowd_schedule {
public:
  using clock = std::chrono::steady_clock;

  static constexpr std::chrono::seconds interval{3};

  /// Each node repeats its counts in every interval. Those of a node that is
  /// silent for this long end.
  static constexpr auto counts_life = 3 * interval;

  /// The groups that wait, or have had an event just now.
  static constexpr std::size_t groups_max = 200'000;

  /// Ignores a change that the event does not show.
  void add(const chat_change& x);
  void add(group_changes x);

  /// Causes an event also if the count is the same, because a watcher may have
  /// taken the place of another.
  void set_own_count(const std::string& group, std::uint32_t count);

  void set_counts_of(node_id node, watcher_counts all, clock::time_point now);

  /// Returns the counts of this node if the other nodes must get them now.
  std::optional<watcher_counts> take_own_counts(clock::time_point now);

  std::uint64_t watchers_of(const std::string& group) const;

  /// Returns at most `most` groups whose event is due.
  std::vector<group_changes> take(clock::time_point now, std::size_t most);

  std::size_t due_count() const {
    return due_.size();
  }

  /// Returns when `take` and `take_own_counts` must be called again, if nothing
  /// is due and nothing is added.
  clock::time_point next_time() const;

private:
  struct remote_counts {
    watcher_counts all;
    clock::time_point ends;
  };

  void note_differences(const watcher_counts& one, const watcher_counts& other);
  void end_intervals(clock::time_point now);

  /// A group without a value has not changed since its event. Each group is in
  /// exactly one of `due_` and `quiet_`.
  std::map<std::string, std::optional<group_changes>> groups_;
  std::deque<std::string> due_;
  std::deque<std::pair<clock::time_point, std::string>> quiet_;
  watcher_counts own_;
  /// True if the other nodes may have counts of this node, or lack some.
  bool shares_ = false;
  clock::time_point next_share_;
  std::map<node_id, remote_counts> remote_;
};

} // namespace jindou::actors
