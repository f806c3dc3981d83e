#pragma once

#include "messages/catalog/command.hpp"
#include "storage/state/state.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace jindou::storage {

/// Keeps the `join_row`s of one channel while a command changes one of its
/// lists. It does nothing for other lists than the subscribers, and below
/// feature level 3.
class join_positions {
public:
  join_positions(state& in, const channel& of, command::list list);

  /// Call it before the reset `by` drops the list. Afterwards, exactly those
  /// current subscribers who may stay have a row, by which `add` recognizes
  /// them. If the reset has further commands, that is all of them.
  result<void> before_reset(const command::members_add& by);

  /// Call it when `by` adds `uid` to the list. Units: `time` in ms since 1970.
  result<void> add(const command::members_add& by, const std::string& uid,
                   std::uint64_t time);

  void remove(const std::string& uid);
  void clear();

private:
  result<void> keep_only(const std::vector<std::string>& uids);
  result<void> keep_all();

  keyed_tables& rows_;
  const channel& of_;
  bool on_;
};

} // namespace jindou::storage
