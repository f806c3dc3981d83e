#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

/// The feature tables of user groups. A *user group* is a group that
/// `/channel/create` has made. Times are milliseconds since 1970. Every replica
/// applies the limits in this file, so they must never change.
namespace jindou::keyed {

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
