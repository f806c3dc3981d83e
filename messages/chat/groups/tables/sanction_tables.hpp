#pragma once

#include "messages/basics/ids.hpp"
#include "messages/chat/invites/invite_tables.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstdint>
#include <string>

/// The tables that make a sanction hold (`messages/policy/sanctions.hpp`).
namespace jindou::keyed {

/// A `barred_row` of the back end.
struct back_end_bar_row {
  channel_key channel;
  std::string uid;

  static constexpr declaration declared{
    .id = feature_table(99),
    .name = "back_end_bar",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = eleventh_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"uid", content::other_uid}, x.uid);
  }
};

/// A `silenced_member_row` of the back end in a user group. Other groups mark
/// the silences of their users, with a `silence_by_user_row`.
struct back_end_silence_row {
  channel_key channel;
  std::string uid;

  static constexpr declaration declared{
    .id = feature_table(100),
    .name = "back_end_silence",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = eleventh_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"uid", content::other_uid}, x.uid);
  }
};

/// Replaces the `barred_row` of an erased user. At the limit, a further row
/// replaces the oldest one.
struct kept_bar_row {
  channel_key channel;
  /// The `erasure_key` of the uid.
  std::string user_hash = {};
  /// Units: ms since 1970.
  std::uint64_t time = 0;
  bool by_back_end = false;

  static constexpr declaration declared{
    .id = feature_table(101),
    .name = "kept_bar",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = eleventh_feature_level,
    .rows_per_owner_max = 1'000,
    .cached_by_channel = true,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"user_hash", content::plain, 0, 32}, x.user_hash);
    f({"created_at"}, x.time);
    f({"by_back_end"}, x.by_back_end);
  }
};

/// Keeps an erased user from the links of a group. It replaces a declined
/// request, or a removal that only the memberships have shown. At the limit, a
/// further row replaces the oldest one.
struct kept_exclusion_row {
  channel_key channel;
  /// The `erasure_key` of the uid.
  std::string user_hash = {};
  /// That of the decline, or of the erasure. Units: ms since 1970.
  std::uint64_t time = 0;
  /// It then expires like the `join_request_row`.
  bool declined = false;

  static constexpr declaration declared{
    .id = feature_table(102),
    .name = "kept_exclusion",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = eleventh_feature_level,
    .rows_per_owner_max = 1'000,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"user_hash", content::plain, 0, 32}, x.user_hash);
    f({"created_at"}, x.time);
    f({"declined"}, x.declined);
  }
};

/// Counts the lifted bans of a user. The user's links are in other Raft groups,
/// so a ban cannot delete them. A link works only with the count that its maker
/// had then.
struct lifted_bans_row {
  /// The channel (uid, person), whose Raft group applies the ban.
  channel_key user;
  std::uint64_t count = 0;

  static constexpr declaration declared{
    .id = feature_table(103),
    .name = "lifted_bans",
    .key_columns = 2,
    .owned_by = owner::channel,
    .level = eleventh_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.user.type);
    f({"id", content::channel_id}, x.user.id);
    f({"count"}, x.count);
  }
};

/// That count for an `invite_row`. A link without this row has the count 0.
struct invite_bans_row {
  channel_key channel;
  std::string secret;
  std::uint64_t lifted_bans = 0;

  static constexpr declaration declared{
    .id = feature_table(104),
    .name = "invite_bans",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = eleventh_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({.name = "secret",
       .holds = content::plain,
       .most = invite_row::secret_bytes,
       .is_exported = false},
      x.secret);
    f({"lifted_bans"}, x.lifted_bans);
  }
};

} // namespace jindou::keyed
