#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

/// The feature table of profiles. Every replica applies the limits in this
/// file, so they must never change.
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

} // namespace jindou::keyed
