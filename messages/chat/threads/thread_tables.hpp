#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstdint>
#include <string>

/// The feature tables of threads and of the presses on cards. Only the rules of
/// `apply` write them. The rows of a thread belong to its replies, so they
/// outlive its *root*, which is the first message that was answered.
namespace jindou::keyed {

/// Lists the replies of a root.
struct thread_reply_row {
  channel_key channel;
  message_seq root = 0;
  message_seq seq = 0;

  static constexpr declaration declared{
    .id = feature_table(66),
    .name = "thread_reply",
    .key_columns = 4,
    .owned_by = owner::channel,
    .level = seventh_feature_level,
    .goes_at = message_stage::purge,
    .dropped = drop_method::by_function,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"root_seq"}, x.root);
    f({"message_seq"}, x.seq);
  }
};

/// Counts those rows, so that a page of history need not read them.
struct thread_row {
  channel_key channel;
  /// The root.
  message_seq seq = 0;
  std::uint32_t replies = 0;
  /// The newest reply, even if it is gone.
  message_seq last_reply = 0;
  /// A reply has had a lifetime. It is unreadable before its rows go.
  bool can_expire = false;

  static constexpr declaration declared{
    .id = feature_table(67),
    .name = "thread",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = seventh_feature_level,
    .goes_at = message_stage::purge,
    .dropped = drop_method::with_other_table,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"root_seq"}, x.seq);
    f({"replies"}, x.replies);
    f({"last_reply_seq"}, x.last_reply);
    f({"can_expire"}, x.can_expire);
  }
};

/// The root of a reply. The row stays after a recall, because an answer to that
/// reply can be on its way. The rule of `thread_reply_row` reads it, so this
/// table has the higher number.
struct reply_root_row {
  channel_key channel;
  message_seq seq = 0;
  message_seq root = 0;

  static constexpr declaration declared{
    .id = feature_table(68),
    .name = "reply_root",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = seventh_feature_level,
    .goes_at = message_stage::expiry,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"message_seq"}, x.seq);
    f({"root_seq"}, x.root);
  }
};

/// The first press of one button. The row belongs to the card, so a user who
/// recalls a press cannot be the first again. From feature level 8 on, the next
/// press replaces a row that no longer counts (`card_state`).
struct first_press_row {
  channel_key channel;
  /// The card.
  message_seq seq = 0;
  /// It is empty in the row for all users, which outlives an erasure. Only
  /// level 7 writes that row.
  std::string uid = {};
  /// The `choice_digest` of the button.
  std::uint64_t choice = 0;
  message_seq press = 0;

  static constexpr declaration declared{
    .id = feature_table(69),
    .name = "first_press",
    .key_columns = 5,
    .owned_by = owner::channel,
    .level = seventh_feature_level,
    .goes_at = message_stage::purge,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"card_seq"}, x.seq);
    f({"uid", content::uid}, x.uid);
    f({"choice_digest"}, x.choice);
    f({"press_seq"}, x.press);
  }
};

} // namespace jindou::keyed
