#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstdint>
#include <string>

/// The feature tables of mentions. Only the rules of `apply` write them, and
/// they delete the rows of a message together with it.
namespace jindou::keyed {

/// A message that mentions a user. Reading does not change the row, because the
/// user's read position says which mentions are unread.
struct mention_row {
  /// Falls as `seq` rises, so that a scan begins with the newest message.
  static constexpr std::uint32_t rank_of(message_seq seq) {
    return UINT32_MAX - static_cast<std::uint32_t>(seq);
  }

  channel_key channel;
  /// It is empty if the message mentions all members.
  std::string uid;
  std::uint32_t rank = 0;
  message_seq seq = 0;
  jindou::message_id message_id = 0;

  static constexpr declaration declared{
    .id = feature_table(20),
    .name = "mention",
    .key_columns = 4,
    .owned_by = owner::channel,
    .level = third_feature_level,
    .goes_at = message_stage::purge,
    .dropped = drop_method::with_other_table,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"uid", content::uid}, x.uid);
    f({"rank"}, x.rank);
    f({"message_seq"}, x.seq);
    f({"message_id"}, x.message_id);
  }
};

/// Has the key of each `mention_row` of a message.
struct mentioned_user_row {
  channel_key channel;
  message_seq seq = 0;
  /// The export of the user has the `mention_row` instead of this one.
  std::string uid = {};

  static constexpr declaration declared{
    .id = feature_table(21),
    .name = "mentioned_user",
    .key_columns = 4,
    .owned_by = owner::channel,
    .level = third_feature_level,
    .goes_at = message_stage::purge,
    .dropped = drop_method::by_function,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"message_seq"}, x.seq);
    f({"uid", content::other_uid}, x.uid);
  }
};

} // namespace jindou::keyed
