#pragma once

#include "apps/move/file/merge/import_run.hpp"

#include <vector>

/// Writes what each member has in a chat: the read position, the receipt, the
/// mute and the archive.
namespace jindou::moving {

/// A message of the file that the node has or gets.
struct message_place {
  std::uint64_t time = 0;
  message_seq seq = 0;
};

/// Turns the times of the members of a chat into sequence numbers.
/// Shape: `places` is sorted by time.
void plan_readers(import_run& run, const chat_plan& chat,
                  std::span<const message_place> places);

/// The node must have the messages.
void write_readers(import_run& run, const std::vector<chat_plan>& chats);

} // namespace jindou::moving
