#pragma once

#include "messages/chat/users/device_tokens.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace jindou {

/// A service that delivers push notifications. The values are written to disk.
enum class push_provider : std::uint8_t { webpush, apns, fcm, webhook };

/// The names in the API, the metrics and the logs, in the order of the enum.
constexpr std::array<std::string_view, 4> push_provider_names{"webpush", "apns",
                                                              "fcm", "webhook"};

constexpr std::string_view to_string(push_provider x) {
  return push_provider_names[static_cast<std::size_t>(x)];
}

} // namespace jindou

/// The feature tables of push notifications. Times are milliseconds since 1970.
/// Every replica applies the limits in this file, so they must never change.
namespace jindou::keyed {

constexpr std::size_t push_id_bytes = 32;

/// A device on which a user gets push notifications. It counts only while the
/// `push_owner_row` with its id names the same user.
struct push_registration_row {
  static constexpr std::size_t per_user_max = 10;
  static constexpr std::size_t token_bytes_max = 2'048;
  static constexpr std::size_t fallback_bytes_max = 128;
  /// FCM ends its tokens after the same 270 days.
  static constexpr std::uint64_t life_ms = 270 * std::uint64_t{86'400'000};

  std::string uid;
  /// A hash of the provider and the token, in hex.
  std::string id = {};
  push_provider provider = push_provider::webpush;
  /// The endpoint for Web Push, and lower-case hex digits for APNs.
  std::string token = {};
  /// True if `token` is an installation id of FCM.
  bool is_fid = false;
  /// The keys of a Web Push subscription, decoded: 65 and 16 bytes.
  std::string p256dh = {};
  std::string auth = {};
  bool sandbox = false;
  bool data_only = false;
  std::uint8_t device_flag = 0;
  /// The body of a notification without a preview.
  std::string fallback = {};
  std::uint64_t registered = 0;

  bool has_ended(std::uint64_t now) const {
    return registered + life_ms <= now;
  }

  static constexpr declaration declared{
    .id = feature_table(37),
    .name = "push_registration",
    .key_columns = 2,
    .owned_by = owner::user,
    .level = fourth_feature_level,
  };

  static constexpr column secret(std::string_view name, std::size_t most) {
    return {.name = name,
            .holds = content::user_text,
            .most = most,
            .is_exported = false};
  }

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"registration_id", content::plain, 0, push_id_bytes}, x.id);
    f({.name = "provider", .most = 3}, x.provider);
    f(secret("token", token_bytes_max), x.token);
    f({"is_fid"}, x.is_fid);
    f(secret("p256dh", 65), x.p256dh);
    f(secret("auth", 16), x.auth);
    f({"sandbox"}, x.sandbox);
    f({"data_only"}, x.data_only);
    f({"device_flag"}, x.device_flag);
    f({"fallback", content::user_text, 0, fallback_bytes_max}, x.fallback);
    f({"registered_at", content::change_time}, x.registered);
  }

  /// The layout in the command `push_put`.
  static void fields(auto& x, auto& f) {
    f.name(x.uid).name(x.id).up_to(x.provider, push_provider::webhook);
    f.name(x.token).flag(x.is_fid).name(x.p256dh).name(x.auth);
    f.flag(x.sandbox).flag(x.data_only).number(x.device_flag);
    f.name(x.fallback).number(x.registered);
  }

  bool operator==(const push_registration_row&) const = default;
};

/// The fields of a registration that exist from feature level 5 on.
struct push_options {
  static constexpr std::size_t topic_bytes_max = 255;
  static constexpr std::size_t page_bytes_max = 512;

  /// The app asks for pushes that set the badge or replace a notification.
  bool updates = false;
  /// The app reads its pushes with expo-notifications.
  bool expo = false;
  /// The bundle id for APNs. Empty means the first of `push.apns-topic`.
  std::string topic = {};
  /// The page that a click opens in a browser. Empty means `push.web-url`.
  std::string page = {};

  bool operator==(const push_options&) const = default;
};

/// The options of the registration with the same key, unless all have their
/// defaults. The rules write and delete both rows together.
struct push_options_row {
  std::string uid;
  std::string id = {};
  push_options options = {};

  static constexpr declaration declared{
    .id = feature_table(51),
    .name = "push_options",
    .key_columns = 2,
    .owned_by = owner::user,
    .level = fifth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"registration_id", content::plain, 0, push_id_bytes}, x.id);
    f({"updates"}, x.options.updates);
    f({"expo"}, x.options.expo);
    f({"topic", content::plain, 0, push_options::topic_bytes_max},
      x.options.topic);
    f({"page", content::user_text, 0, push_options::page_bytes_max},
      x.options.page);
  }
};

/// The device of the registration with the same key, if it is known. Each rule
/// that writes or deletes the registration deletes this row.
struct push_device_row {
  std::string uid;
  std::string id = {};
  std::string device_id = {};

  static constexpr declaration declared{
    .id = feature_table(114),
    .name = "push_device",
    .key_columns = 2,
    .owned_by = owner::user,
    .level = eleventh_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"registration_id", content::plain, 0, push_id_bytes}, x.id);
    f({"device_id", content::plain, 0, device_id_bytes_max}, x.device_id);
  }
};

/// The user who has registered a token last. The row is in the Raft group of
/// `owner_of_push_id`, so all users of one token meet in one log.
struct push_owner_row {
  std::string id;
  std::string uid = {};
  /// The same time as in that user's registration.
  std::uint64_t registered = 0;

  static constexpr declaration declared{
    .id = feature_table(38),
    .name = "push_owner",
    .key_columns = 1,
    .owned_by = owner::group,
    .level = fourth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"registration_id", content::plain, 0, push_id_bytes}, x.id);
    f({"uid", content::other_uid}, x.uid);
    f({"registered_at"}, x.registered);
  }

  /// The layout in the command `push_claim`.
  static void fields(auto& x, auto& f) {
    f.name(x.id).name(x.uid).number(x.registered);
  }

  bool operator==(const push_owner_row&) const = default;
};

/// The registrations that a user has written in the last hour with any.
struct push_changes_row {
  static constexpr std::uint64_t hour_ms = 3'600'000;

  std::string uid;
  /// The time of the first change. The hour begins there.
  std::uint64_t since = 0;
  std::uint64_t changes = 0;

  /// Counts a change at `time`. Returns false if it exceeds the limit.
  bool charge(std::uint64_t time);

  static constexpr declaration declared{
    .id = feature_table(39),
    .name = "push_changes",
    .key_columns = 1,
    .owned_by = owner::user,
    .level = fourth_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"counted_since", content::change_time}, x.since);
    f({"changes"}, x.changes);
  }
};

} // namespace jindou::keyed

namespace jindou {

/// A registration with its options.
struct push_registration : keyed::push_registration_row {
  keyed::push_options options = {};

  bool operator==(const push_registration&) const = default;
};

} // namespace jindou
