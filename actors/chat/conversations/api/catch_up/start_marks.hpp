#pragma once

#include "messages/basics/ids.hpp"
#include "messages/catalog/command.hpp"
#include "messages/catalog/look_up.hpp"

#include <cstdint>
#include <span>
#include <string>

/// Detects a cursor from a process that the store does not know, because the
/// data directory was replaced with an older copy. Terms cannot show this: each
/// start on the same copy begins the same terms. Pure.
namespace jindou::actors::http {

/// Names one start of a node. Before that process issues its first cursor to a
/// user of a Raft group, it stores the mark as a control value of that group.
struct start_mark {
  /// A group keeps this many marks of each node.
  static constexpr std::uint64_t kept_max = 32;

  node_id node = 0;
  /// Counts the node's marks in the group, from 1. 0 means that there is none.
  std::uint64_t number = 0;
  /// A random number that the process has chosen.
  std::uint64_t process = 0;

  /// Returns the common beginning of the names of a node's marks.
  static std::string prefix_of(node_id node);

  /// Returns the newest of the `stored` marks of `node`.
  static start_mark newest(node_id node, std::span<const named_value> stored);

  /// Returns the command that stores this mark in the place of the oldest one.
  command::control_put put() const;

  /// True if `stored` lacks this mark, although no newer one has taken its
  /// place.
  bool is_lost(std::span<const named_value> stored) const;

  bool operator==(const start_mark&) const = default;
};

} // namespace jindou::actors::http
