#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

/// The tables of invitation links. Only the rules of `apply` write them.
namespace jindou::keyed {

/// A link that lets users join a group. It ends when it expires, or when its
/// maker loses the right to add members.
struct invite_row {
  static constexpr std::size_t secret_bytes = 32;
  static constexpr std::size_t tenant_bytes_max = 1'024;

  channel_key channel;
  std::string secret;
  /// Empty for the back end.
  std::string maker = {};
  /// If the service has tenants, only the users of this one can use the link.
  std::string tenant = {};
  /// Units: ms since 1970.
  std::uint64_t expires_at = 0;
  bool needs_approval = false;

  static constexpr declaration declared{
    .id = feature_table(88),
    .name = "invite_link",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = tenth_feature_level,
    .rows_per_owner_max = 20,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({.name = "secret",
       .holds = content::plain,
       .most = secret_bytes,
       .is_exported = false},
      x.secret);
    f({"uid", content::uid}, x.maker);
    f({"tenant", content::plain, 0, tenant_bytes_max}, x.tenant);
    f({"expires_at"}, x.expires_at);
    f({"needs_approval"}, x.needs_approval);
  }
};

/// A user who has asked to join. A declined request stays until it expires, so
/// that the user cannot ask again at once.
struct join_request_row {
  static constexpr std::uint64_t kept_ms = 30ULL * 24 * 3'600'000;

  channel_key channel;
  std::string uid;
  /// That of the link.
  std::string secret = {};
  /// Units: ms since 1970.
  std::uint64_t time = 0;
  bool declined = false;

  static constexpr declaration declared{
    .id = feature_table(89),
    .name = "join_request",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = tenth_feature_level,
    .rows_per_owner_max = 1'000,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"uid", content::uid}, x.uid);
    f({.name = "secret",
       .holds = content::plain,
       .most = invite_row::secret_bytes,
       .is_exported = false},
      x.secret);
    f({"created_at", content::change_time}, x.time);
    f({"declined"}, x.declined);
  }

  bool has_expired(std::uint64_t now) const {
    return time + kept_ms <= now;
  }
};

/// A user who has joined or left a group by themselves, and whom nobody has
/// added or removed by name since. Every other former member was removed.
struct own_move_row {
  channel_key channel;
  std::string uid;

  static constexpr declaration declared{
    .id = feature_table(90),
    .name = "joined_or_left",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = tenth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"uid", content::uid}, x.uid);
  }
};

} // namespace jindou::keyed
