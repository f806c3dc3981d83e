#pragma once

#include "messages/basics/ids.hpp"
#include "messages/log/commands/traits.hpp"
#include "messages/tables/declaration.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

/// A *device token* is a stored token that only one device id can use. The
/// other device ids use the *shared token* of their device flag. Every replica
/// applies the limits in this file, so they must never change.
namespace jindou {

/// These three limits are those of WuKongIM v3.
constexpr std::size_t device_id_bytes_max = 128;
constexpr std::size_t device_tokens_per_flag_max = 64;
constexpr std::size_t logout_reason_bytes_max = 512;

/// Four times the tokens, so that only a back end that invents a device id for
/// each login reaches it.
constexpr std::size_t revoked_devices_per_flag_max = 256;

/// The size of a SHA-256 hash in hex.
constexpr std::size_t token_hash_bytes = 64;

} // namespace jindou

namespace jindou::keyed {

struct device_token_row {
  std::string uid;
  std::uint8_t flag = 0;
  std::string device_id = {};
  device_level level = device_level::slave;
  /// A hash has a fixed size, and each login reads all tokens of its user.
  std::string token_hash = {};
  /// Is highest for the newest token of the flag, whatever the clocks say.
  std::uint64_t rank = 0;
  std::uint64_t updated = 0;

  static constexpr declaration declared{
    .id = feature_table(112),
    .name = "device_token",
    .key_columns = 3,
    .owned_by = owner::user,
    .level = eleventh_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"device_flag"}, x.flag);
    f({"device_id", content::plain, 0, device_id_bytes_max}, x.device_id);
    f({.name = "device_level", .most = 1}, x.level);
    f({.name = "token_hash",
       .holds = content::user_text,
       .most = token_hash_bytes,
       .is_exported = false},
      x.token_hash);
    f({.name = "rank", .is_exported = false}, x.rank);
    f({"updated_at", content::change_time}, x.updated);
  }
};

/// A device that was logged out, and so cannot use the shared token. The row
/// stays when the device gets a new token, because that one can give way.
struct revoked_device_row {
  std::string uid;
  std::uint8_t flag = 0;
  std::string device_id = {};
  std::uint64_t revoked = 0;

  static constexpr declaration declared{
    .id = feature_table(113),
    .name = "revoked_device",
    .key_columns = 3,
    .owned_by = owner::user,
    .level = eleventh_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"device_flag"}, x.flag);
    f({"device_id", content::plain, 0, device_id_bytes_max}, x.device_id);
    f({"revoked_at", content::change_time}, x.revoked);
  }
};

} // namespace jindou::keyed

namespace jindou::command {

/// Stores a device token, and creates the user. At the limit, it replaces the
/// oldest token of the flag.
struct device_token_put {
  std::string uid;
  std::uint8_t flag = 0;
  std::string device_id = {};
  device_level level = device_level::slave;
  std::string token_hash = {};

  static constexpr traits declared{
    .code = op{94},
    .level = eleventh_feature_level,
    .notifies = notifies::user,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.name(x.uid).number(x.flag).name(x.device_id);
    f.up_to(x.level, device_level::master).name(x.token_hash);
  }

  bool operator==(const device_token_put&) const = default;
};

/// Deletes device tokens, and closes sessions with a reason. It never creates
/// the user.
struct devices_log_out {
  std::string uid;
  /// It does not count with `all_flags`.
  std::uint8_t flag = 0;
  bool all_flags = false;
  /// The device to revoke. Empty means all devices. The same proposal must then
  /// empty the shared tokens, because the command forgets the revoked devices.
  std::string device_id = {};
  /// The code and the text of the DISCONNECT.
  std::uint8_t reason_code = 0;
  std::string reason = {};

  static constexpr traits declared{
    .code = op{95},
    .level = eleventh_feature_level,
    .notifies = notifies::user,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.name(x.uid).number(x.flag).flag(x.all_flags).name(x.device_id);
    f.number(x.reason_code).name(x.reason);
  }

  bool operator==(const devices_log_out&) const = default;
};

} // namespace jindou::command
