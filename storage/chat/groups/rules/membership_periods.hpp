#pragma once

#include "messages/catalog/command.hpp"
#include "messages/chat/history/command_tables.hpp"
#include "storage/state/state.hpp"

#include <cstdint>
#include <optional>
#include <span>
#include <string>

namespace jindou::storage {

/// Keeps the `membership_row`s of one channel while a command changes one of
/// its lists. It does nothing for other lists than the subscribers, for
/// channels that keep no commands for them, and below feature level 4.
/// Shape: call each function before the member rows and the join rows change.
class membership_periods {
public:
  /// Units: `time` in ms since 1970.
  membership_periods(state& in, const channel& of, command::list list,
                     std::uint64_t time);

  /// Call it when `by` adds `uid` to the list.
  result<void> begin(const command::members_add& by, const std::string& uid);

  result<void> end(const list_member& x);

  /// Ends the membership of each subscriber who is not in `staying`. A further
  /// command of the reset `reset_id` can continue it.
  result<void> end_all(std::span<const std::string> staying = {},
                       std::uint64_t reset_id = 0);

private:
  result<void> end_listed(std::span<const list_member> leaving,
                          std::uint64_t reset_id, const auto&... key);

  keyed_tables& rows_;
  const channel& of_;
  std::uint64_t time_;
  bool has_own_moves_;
  bool on_;
  /// Whether the channel has any row. It saves a read for each new member.
  std::optional<bool> has_rows_;
};

/// Adds the commands from `x.first` to `x.last` to those that the user has
/// acknowledged, and returns the new read position. It stays at `read_to` while
/// an earlier command is not acknowledged.
result<message_seq> acknowledge_commands(state& in,
                                         const command::conversation_read& x,
                                         message_seq read_to);

} // namespace jindou::storage
