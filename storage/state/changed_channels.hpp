#pragma once

#include "messages/basics/ids.hpp"
#include "messages/chat/conversations/catch_up_queries.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <list>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace jindou::storage {

/// Remembers the channels that the recent entries of each Raft group have
/// changed, so that a catch-up and a badge can skip all other chats. A change
/// of a user's conversation counts in the group of that user.
///
/// A catch-up asks with the log indexes of its cursor. A badge asks with a
/// *position*, which counts the changes since the node's start. Any thread.
class changed_channels {
public:
  /// The memory of one channel with a typical id.
  static constexpr std::size_t bytes_per_channel = 192;

  /// A badge reads its whole list instead of more changes than these.
  static constexpr std::size_t listed_max = 32'768;

  /// Shape: the ids of the groups are below `groups`.
  changed_channels(std::size_t groups, std::size_t per_group_max)
      : groups_(groups), per_group_max_(per_group_max) {
    // nop
  }

  /// Returns the present position, which is never 0. Until the first call, no
  /// channel is remembered, so a node without such readers saves that work.
  std::uint64_t follow();

  /// Call it while the replica is locked. A reader that has seen the entry
  /// `index`, or a later position, then sees the change.
  void note(group_id group, std::uint64_t index, std::uint8_t type,
            std::string_view id);

  /// Forgets the changes of a group that gets a replica at the entry `index`.
  void begin_at(group_id group, std::uint64_t index);

  /// False only if no entry of `group` after `after` has changed the channel.
  bool may_have_changed(group_id group, const group_positions& after,
                        const channel_key& channel) const;

  /// Returns the channels that have changed after these log indexes, some of
  /// them twice. Returns nothing if they are more than `most`, or not known.
  std::optional<std::vector<channel_key>> since(const group_positions& after,
                                                std::size_t most) const;

  struct page {
    std::vector<channel_key> channels;
    /// The position after these changes.
    std::uint64_t position = 0;
    bool has_more = false;
  };

  /// Returns up to `most` channels that have changed after `position`, or
  /// nothing if it has forgotten some.
  std::optional<page> after(std::uint64_t position, std::size_t most) const;

private:
  struct change {
    channel_key channel;
    std::uint64_t index = 0;
    std::uint64_t position = 0;
  };

  /// The id is a view of a `change`, or of an argument.
  struct name {
    std::uint8_t type = 0;
    std::string_view id;

    bool operator==(const name&) const = default;
  };

  struct name_hash {
    std::size_t operator()(const name& x) const {
      return std::hash<std::string_view>{}(x.id) + x.type;
    }
  };

  struct group_changes {
    mutable std::mutex mx;
    /// The last change of each channel, the oldest first.
    std::list<change> all;
    std::unordered_map<name, std::list<change>::iterator, name_hash> by_name;
    /// The changes up to these two values are forgotten.
    std::uint64_t forgotten_index = 0;
    std::uint64_t forgotten_position = 0;

    bool knows(std::uint64_t after) const {
      return after != 0 && after >= forgotten_index;
    }

    change& move_to_end(name x);
    void forget_oldest();
  };

  std::optional<std::vector<std::uint64_t>>
  positions_after(std::uint64_t position, std::uint64_t last) const;

  std::vector<group_changes> groups_;
  const std::size_t per_group_max_;
  std::atomic<bool> is_followed_{false};
  std::atomic<std::uint64_t> last_{1};
};

} // namespace jindou::storage
