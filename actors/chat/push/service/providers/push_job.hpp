#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

/// Sends pushes to Web Push services, APNs and FCM.
namespace jindou::actors::device_push::providers {

/// The providers that the node calls itself.
enum class service : std::uint8_t { webpush, apns, fcm };

/// The address of one device at its provider.
struct device {
  service at = service::webpush;
  /// The endpoint for Web Push. For the others, the token or the installation
  /// id.
  std::string token = {};
  /// True if `token` is an installation id of FCM.
  bool is_fid = false;
  /// The keys of a Web Push subscription, as 65 and 16 raw bytes.
  std::string p256dh = {};
  std::string auth = {};
  bool sandbox = false;
  bool data_only = false;
  /// The time of the latest registration, in ms since 1970.
  std::int64_t registered_ms = 0;
  /// The app reads its pushes with expo-notifications.
  bool expo = false;
  /// The bundle id for APNs. Empty means the first of `push.apns-topic`.
  std::string topic = {};
  /// The page that a click opens in a browser. Empty means `push.web-url`.
  std::string page = {};
};

/// What a push does on the device.
enum class push_kind : std::uint8_t {
  /// It shows a notification, with a sound.
  ring,
  /// It only sets the badge. The title and the body are not sent.
  badge,
  /// It takes the place of the notification with the same tag, without a sound.
  replace,
};

/// What the device shows, and what its app receives.
struct content {
  std::string title = {};
  std::string body = {};
  /// Names and values. The link of Web Push uses `channel_id` and
  /// `channel_type`.
  std::vector<std::pair<std::string, std::string>> data = {};
  std::string tag = {};
  std::uint32_t badge = 0;
  push_kind kind = push_kind::ring;
  /// Apple must not keep it for an offline device. Apple keeps only one push
  /// for each app, so this one would take the place of an alert.
  bool is_transient = false;
};

/// One attempt to send a push.
struct push_job {
  device to;
  content what;
  /// The number of earlier attempts. Each one doubles the delay of a retry.
  unsigned retries = 0;
  /// True if an earlier attempt ended with `action::renew`.
  bool after_renewal = false;
};

/// What the caller must do after an attempt.
enum class action : std::uint8_t {
  done,
  /// Remove the registration.
  remove,
  /// Keep the registration, but send it nothing for `delay_ms`.
  rest,
  /// The credentials are being renewed. Try again now, with `after_renewal`.
  renew,
  /// Try again after `delay_ms`.
  retry,
  drop,
};

/// The result of an attempt.
struct outcome {
  action next = action::drop;
  std::int64_t delay_ms = 0;
  /// The HTTP status, or 0 without a response.
  unsigned status = 0;
  /// A short text for operators, such as "status 400 BadDeviceToken". It has no
  /// token and no path of an endpoint. Never show it to a client.
  std::string reason = {};
  /// The provider wants no further push for this device for `delay_ms`.
  bool throttled = false;
  /// The provider may have had too many requests at a time.
  bool overloaded = false;
  /// The request has waited long for a stream of its HTTP/2 connection.
  bool lacked_stream = false;
  /// The provider is down or rejects the node. No user can cause that with a
  /// registration.
  bool concerns_all = false;
  /// See `outbound::response::is_unreachable`.
  bool is_unreachable = false;
};

using outcome_fun = std::function<void(outcome)>;

/// Starts an attempt. It is thread-safe. The callback is called exactly once,
/// on the thread of the sender, unless the sender is destroyed first.
using send_fun = std::function<void(push_job, outcome_fun)>;

/// The time limit of one request.
constexpr std::int64_t request_ms_max = 15'000;

} // namespace jindou::actors::device_push::providers
