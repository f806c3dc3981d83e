#pragma once

#include "messages/log/command.hpp"
#include "storage/state/state.hpp"

#include <cstdint>
#include <string>

namespace jindou::storage {

/// Keeps the `join_row`s of one channel while a command changes one of its
/// lists. It does nothing for other lists than the subscribers, and below
/// feature level 3.
class join_positions {
public:
  join_positions(state& in, const channel& of, command::list list);

  /// Call it before a reset drops the list. Afterwards, exactly the current
  /// subscribers have a row. A reset can consist of several commands, and the
  /// later ones recognize a subscriber who stays by that row.
  result<void> before_reset();

  /// Call it when `by` adds `uid` to the list. Units: `time` in ms since 1970.
  result<void> add(const command::members_add& by, const std::string& uid,
                   std::uint64_t time);

  void remove(const std::string& uid);
  void clear();

private:
  keyed_tables& rows_;
  const channel& of_;
  bool on_;
};

} // namespace jindou::storage
