#pragma once

#include "apps/move/file/merge/import_run.hpp"

#include <vector>

/// Writes what each member has in a chat: the read position, the receipt, the
/// mute and the archive.
namespace jindou::moving {

/// An imported message that the node has or gets.
struct message_place {
  std::uint64_t time = 0;
  message_seq seq = 0;
};

inline bool has_position(const staged_member& x) {
  return x.read_at != 0 || x.cleared_at != 0;
}

/// Returns the places of both lists, sorted by time. The node has only whole
/// seconds, so the time of the file counts for a message that is in both.
std::vector<message_place>
joined_places(std::vector<message_place> in_file,
              std::span<const message_place> on_node);

/// Turns the times of the members of a chat into sequence numbers.
/// Shape: `places` is sorted by time.
void plan_readers(import_run& run, const chat_plan& chat,
                  std::span<const message_place> places);

/// The node must have the messages.
void write_readers(import_run& run, const std::vector<chat_plan>& chats);

} // namespace jindou::moving
