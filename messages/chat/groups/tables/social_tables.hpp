#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

/// The feature tables of profiles, user groups and conversation settings. A
/// *user group* is a group that `/channel/create` has made. Times are
/// milliseconds since 1970. Every replica applies the limits in this file, so
/// they must never change.
namespace jindou::keyed {

/// The name and the picture of a channel. A user has the channel (uid, person).
struct profile_row {
  static constexpr std::size_t name_bytes_max = 256;
  static constexpr std::size_t logo_bytes_max = 1'024;
  static constexpr std::size_t extra_bytes_max = 4'096;

  channel_key channel;
  std::string name = {};
  std::string logo = {};
  /// A JSON object, or "".
  std::string extra = {};
  /// The claims of the last JWT that has changed one of them, and its `iat`.
  std::string claimed_name = {};
  std::string claimed_logo = {};
  std::uint64_t claimed_at_s = 0;
  std::uint64_t updated = 0;
  /// True if no client may watch the presence of this user.
  bool hide_presence = false;

  static constexpr declaration declared{
    .id = feature_table(6),
    .name = "profile",
    .key_columns = 2,
    .owned_by = owner::channel,
    .level = third_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    constexpr auto text = content::user_text;
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"name", text, 0, name_bytes_max}, x.name);
    f({"logo", text, 0, logo_bytes_max}, x.logo);
    f({"extra", text, 0, extra_bytes_max}, x.extra);
    f({"claimed_name", text, 0, name_bytes_max}, x.claimed_name);
    f({"claimed_logo", text, 0, logo_bytes_max}, x.claimed_logo);
    f({"claimed_at_s"}, x.claimed_at_s);
    f({"updated_at", content::change_time}, x.updated);
    f({"hide_presence"}, x.hide_presence);
  }

  bool operator==(const profile_row&) const = default;
};

/// Marks a channel as a user group. It names no user, so no erasure deletes it.
struct user_group_row {
  channel_key channel;
  std::uint64_t created = 0;

  static constexpr declaration declared{
    .id = feature_table(7),
    .name = "user_group",
    .key_columns = 2,
    .owned_by = owner::channel,
    .level = third_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"created_at", content::change_time}, x.created);
  }
};

/// The values are those of the HTTP API, and are written to disk.
enum class member_role : std::uint8_t { member, owner, administrator };

/// The owner or an administrator of a group. A plain member has no row.
struct role_row {
  static constexpr std::size_t administrators_max = 100;

  channel_key channel;
  std::string uid;
  member_role role = member_role::member;

  static constexpr declaration declared{
    .id = feature_table(8),
    .name = "member_role",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = third_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"uid", content::uid}, x.uid);
    f({.name = "role", .most = 2}, x.role);
  }
};

/// A user group that counts toward the limit of the user who has created it.
struct created_group_row {
  std::string uid;
  channel_key channel;

  static constexpr declaration declared{
    .id = feature_table(9),
    .name = "created_group",
    .key_columns = 3,
    .owned_by = owner::user,
    .level = third_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
  }
};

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

/// A part of an event for the webhook `channel.changed`. An event has one row
/// for each user whom it affects, so that an erasure can delete that part.
struct channel_event_row {
  /// Later events delete those that are older than this: three days.
  static constexpr std::uint64_t kept_ms = 3ULL * 24 * 3'600'000;

  /// The `change_number` of the event.
  std::uint64_t event = 0;
  /// Empty if the event affects no single user.
  std::string uid = {};
  channel_key channel = {};
  /// The `action` in the webhook.
  std::string kind = {};
  /// Empty for the manager API and for the node itself.
  std::string operator_uid = {};
  member_role role = member_role::member;
  /// The log time.
  std::uint64_t time = 0;

  static constexpr declaration declared{
    .id = feature_table(12),
    .name = "channel_event",
    .key_columns = 2,
    .owned_by = owner::group,
    .level = third_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"event"}, x.event);
    f({"uid", content::uid}, x.uid);
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"kind", content::plain, 0, 32}, x.kind);
    f({"operator_uid", content::other_uid}, x.operator_uid);
    f({.name = "role", .most = 2}, x.role);
    f({"created_at", content::change_time}, x.time);
  }
};

} // namespace jindou::keyed
