#pragma once

#include "messages/raft/feature_level.hpp"

#include <cstdint>

/// What each command declares about itself, in its member `declared`.
namespace jindou::command {

/// The code of a command, which is byte 13 of its record. Code 0 marks an entry
/// that is no command.
enum class op : std::uint8_t {};

/// Whom the applier notifies of a command on every node, because they cache or
/// push the data that it changes.
enum class notifies : std::uint8_t { nobody, stream, revision, channel, user };

/// Says when the log entry of a command must not stay on the disk. The group
/// then trims its log past the entry, and each node erases the row.
enum class erased : std::uint8_t {
  never,
  /// A rejected entry can be a late copy of a removed message, or a late event
  /// of its stream.
  if_rejected,
  /// Whatever its result is, the entry holds a user's text that can be
  /// replaced, or it names the data that it removes.
  always,
};

/// Says whether a command can take a right away, as a ban or a removal does.
/// A restore to an earlier moment gives that right back, so it must list the
/// command (`storage/backup/restore/revoked_rights.cpp`).
enum class revokes : std::uint8_t { unstated, no, yes };

/// The code, the level and the erasure of a released command never change,
/// because older programs compute the same state.
struct traits {
  /// The place of the command in `any`, from 1.
  op code;
  /// The Raft host does not propose the command to a group below this level,
  /// and the replicas of such a group reject it.
  feature_level level;
  command::notifies notifies = command::notifies::nobody;
  command::erased erased = command::erased::never;
  command::revokes revokes = command::revokes::unstated;
  /// True if a node still accepts the command while it rejects messages for
  /// lack of disk space. Such a command protects users or frees space, and its
  /// entry is small. This is no part of the replicated state, so it can change.
  bool is_essential = false;
};

/// True if `code` is that of one of the `Commands`.
template <class... Commands>
constexpr bool is_one_of(op code) {
  return ((code == Commands::declared.code) || ...);
}

} // namespace jindou::command
