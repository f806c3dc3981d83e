#pragma once

#include "messages/basics/channel_flags.hpp"
#include "messages/basics/ids.hpp"
#include "messages/log/commands/traits.hpp"
#include "messages/tables/declaration.hpp"

#include <cstdint>

/// The send ban of a user or a chat, and its version. A user is named by the
/// channel (uid, person).
namespace jindou {

/// True for the channel (uid, person). A uid has no `@`, unlike a pair.
inline bool is_own_channel_of_user(const channel_key& x) {
  return x.type == channel_type::person && !x.id.contains('@');
}

/// Returns the one of the two `command::channel_flags` that has an effect.
inline std::uint32_t send_ban_flag_of(const channel_key& x) {
  return is_own_channel_of_user(x) ? command::channel_flags::send_ban
                                   : command::channel_flags::chat_send_ban;
}

namespace keyed {

/// The last change of a send ban. Without this row, the version is 0.
struct send_ban_row {
  channel_key channel;
  /// The number of changes.
  std::uint64_t version = 0;
  /// A copy of the flag, so that one read gives both.
  bool banned = false;

  static constexpr declaration declared{
    .id = feature_table(115),
    .name = "send_ban",
    .key_columns = 2,
    .owned_by = owner::channel,
    .level = eleventh_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"version"}, x.version);
    f({"banned"}, x.banned);
  }
};

} // namespace keyed

namespace command {

/// Sets or lifts a send ban. It makes the record of the channel if that is
/// missing.
/// Errors: `version_conflict` if the `send_ban_row` has another version.
struct send_ban_put {
  static constexpr std::uint64_t any_version = UINT64_MAX;

  channel_key channel;
  bool on = false;
  std::uint64_t expected_version = any_version;

  /// Returns the `channel_flags` after this command.
  std::uint32_t applied_to(std::uint32_t flags) const {
    return channel_flags::after_change(flags, send_ban_flag_of(channel), on);
  }

  static constexpr traits declared{
    .code = op{96},
    .level = 11,
    .notifies = notifies::channel,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).flag(x.on).number(x.expected_version);
  }

  bool operator==(const send_ban_put&) const = default;
};

} // namespace command

} // namespace jindou
