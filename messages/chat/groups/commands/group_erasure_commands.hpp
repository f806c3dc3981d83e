#pragma once

#include "messages/basics/ids.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstdint>

/// The first and the last command of the erasure of a group. Between them, its
/// Raft group rejects other writes to it with `group_erasing`. They need
/// feature level 7.
namespace jindou::command {

/// Hides all messages of a group, deletes its flags, its lists and the rows
/// that it owns, and stores the job that deletes the rest. The result is a
/// `duplicate` while such a job is hiding. A command channel only loses its
/// data, because it belongs to the job of its group.
/// Errors: `invalid_argument` for another type of channel.
struct group_erase {
  channel_key channel;

  static constexpr traits declared{
    .code = op{72},
    .level = 7,
    .notifies = notifies::channel,
    .erased = erased::always,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel);
  }

  bool operator==(const group_erase&) const = default;
};

/// Ends the hiding of a job, and frees the id.
/// Errors: `not_found` unless the job of this generation is hiding.
struct group_erase_end {
  channel_key channel;
  std::uint64_t generation = 0;

  static constexpr traits declared{
    .code = op{73},
    .level = 7,
    .notifies = notifies::channel,
    .erased = erased::always,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).number(x.generation);
  }

  bool operator==(const group_erase_end&) const = default;
};

} // namespace jindou::command
