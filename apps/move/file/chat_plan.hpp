#pragma once

#include "apps/move/file/import_tally.hpp"
#include "apps/move/file/staged_items.hpp"
#include "messages/basics/ids.hpp"
#include "messages/wire/json_text.hpp"

#include <functional>
#include <vector>

namespace jindou::moving {

/// A channel of the file, and the chat that it becomes.
struct chat_plan {
  staged_channel channel;
  channel_key target;
  /// The number of its messages, and the time of the last one.
  message_seq messages = 0;
  std::uint64_t last_time = 0;
  /// The last sequence number that the node has, and whether it is frozen.
  message_seq stored = 0;
  bool is_frozen_in_node = false;

  /// True if users have written to the chat since an earlier run, or if that
  /// run has made its last step.
  bool is_finished() const {
    return stored > messages || (stored == messages && is_frozen_in_node);
  }

  /// Begins the body of a request about the chat.
  wire::json_object body() const;
};

/// Returns the chats by the time of their last message, because the node lists
/// chats in the order of their arrival. Rejects two channels with one target.
std::vector<chat_plan> plan_chats(item_stage& stage, import_tally& tally);

/// Visits the messages of a chat with their sequence numbers.
void each_message(
  item_stage& stage, const chat_plan& of,
  const std::function<void(message_seq, const staged_message&)>& visit);

/// Returns the id that the message gets. It is the same in each run.
message_id id_of_message(const chat_plan& in, message_seq seq,
                         const staged_message& x);

} // namespace jindou::moving
