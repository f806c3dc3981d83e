#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstddef>
#include <string>

/// The feature tables of a user's settings for chats. Every replica applies the
/// limits in this file, so they must never change.
namespace jindou::keyed {

/// A user's settings for one chat. They are not in the table of conversations,
/// because a deny list deletes a conversation. A row with no setting is
/// deleted.
struct settings_row {
  static constexpr std::size_t draft_bytes_max = 4'096;

  std::string uid;
  /// The stored id.
  channel_key channel;
  bool mute = false;
  bool stick = false;
  std::string draft = {};
  /// This is no column. `fetch_settings` copies it from `draft_reply_row`.
  message_seq draft_reply_seq = 0;

  static constexpr declaration declared{
    .id = feature_table(10),
    .name = "conversation_settings",
    .key_columns = 3,
    .owned_by = owner::user,
    .level = third_feature_level,
    .rows_per_owner_max = 2'000,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"mute"}, x.mute);
    f({"stick"}, x.stick);
    f({"draft", content::user_text, 0, draft_bytes_max}, x.draft);
  }

  bool operator==(const settings_row&) const = default;
};

/// The message that a draft answers. The row exists only with its draft, which
/// limits the number.
struct draft_reply_row {
  std::string uid;
  channel_key channel;
  message_seq seq = 0;

  static constexpr declaration declared{
    .id = feature_table(62),
    .name = "draft_reply",
    .key_columns = 3,
    .owned_by = owner::user,
    .level = sixth_feature_level,
    .goes_at = message_stage::never,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"message_seq"}, x.seq);
  }
};

/// A copy of `settings_row::mute` in the channel's Raft group. With it,
/// `msg.offline` needs one read per message instead of one per receiver.
struct muted_row {
  channel_key channel;
  std::string uid;

  static constexpr declaration declared{
    .id = feature_table(11),
    .name = "muted_chat",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = third_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"uid", content::uid}, x.uid);
  }
};

} // namespace jindou::keyed
