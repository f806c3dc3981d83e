#pragma once

#include "apps/move/file/import_tally.hpp"
#include "apps/move/file/staged_items.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/wire/json/json_text.hpp"

#include <functional>
#include <vector>

namespace jindou::moving {

/// Begins the body of a request about a channel.
wire::json_object body_about(const channel_key& x);

/// A channel of the file, and the chat that it becomes.
struct chat_plan {
  staged_channel channel;
  channel_key target;
  /// The number of its messages, and the times of the first and the last one.
  message_seq messages = 0;
  std::uint64_t first_time = staged_message::no_time;
  std::uint64_t last_time = 0;
  /// The last sequence number on the node, before and after this run.
  message_seq stored = 0;
  message_seq last_seq = 0;
  bool is_frozen_in_node = false;
  /// False if the node has the chat, and no record says how it came there.
  bool may_change = true;
  /// True if such a chat has no other history than that of the file.
  bool fits_file = false;
  /// True if this run writes nothing to it.
  bool is_skipped = false;

  bool is_group() const {
    return target.type == channel_type::group;
  }

  /// Returns the chat as one of its users names it.
  channel_key named_by(std::string_view uid) const;

  /// Begins the body of a request about the chat.
  wire::json_object body() const;
};

/// Returns the chats by the time of their last message, because the node lists
/// chats in the order of their arrival. Rejects two channels with one target.
std::vector<chat_plan> plan_chats(item_stage& stage, import_tally& tally);

/// Visits the messages of a chat in their order, without the truncated ones.
void each_message(item_stage& stage, const chat_plan& of,
                  const std::function<void(const staged_message&)>& visit);

/// The members that the file lists, sorted by their uids.
struct listed_members {
  std::vector<staged_member> all;
  /// False if the file says nothing about the other users.
  bool is_whole = false;
};

listed_members members_of(item_stage& stage, const staged_channel& of);

/// Returns the id on the node for an id of the file. It is the same in each
/// run.
message_id id_of_message(const chat_plan& in, std::string_view id);

} // namespace jindou::moving
