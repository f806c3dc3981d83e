#include "actors/chat/push/service/providers/response_table.hpp"

#include "actors/basics/json/json_tree.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>

namespace jindou::actors::device_push::providers {

namespace {

/// A longer wait is not for a new connection, but for a free stream.
constexpr std::int64_t stream_wait_ms_max = 500;

/// The rows of the table in README.md.
enum class table_row : std::uint8_t {
  done,
  remove,
  rest,
  renew,
  throttled,
  back_off,
  long_pause,
  drop,
};

/// What the body of an error response says.
struct provider_error {
  /// `reason` of Apple, or `errorCode` of FCM.
  std::string code = {};
  /// The general name of an error of Google.
  std::string general = {};
  /// The time since which APNs knows that a token is invalid.
  std::optional<std::int64_t> since_ms = {};
};

provider_error error_in(const outbound::response& x) {
  const auto all = x.taken() ? std::nullopt : parse_object(x.body);
  if (!all)
    return {};
  provider_error res{all->text_of("reason").value_or(""),
                     all->text_of("error").value_or("")};
  if (const auto* time = all->find("timestamp"))
    res.since_ms = leading_number<std::int64_t>(time->text);
  const auto* error = all->find("error");
  if (error == nullptr)
    return res;
  res.general = error->text_of("status").value_or(res.general);
  if (const auto* details = error->find("details"))
    for (const auto& one : details->items)
      res.code = one.text_of("errorCode").value_or(res.code);
  return res;
}

table_row web_push_row(unsigned status) {
  if (status / 100 == 2)
    return table_row::done;
  if (status == 404 || status == 410)
    return table_row::remove;
  if (status == 401 || status == 403)
    return table_row::rest;
  return status / 100 == 5 ? table_row::back_off : table_row::drop;
}

table_row apns_row(unsigned status, const provider_error& x, const device& to) {
  if (status == 200)
    return table_row::done;
  if (status == 410)
    return x.since_ms && to.registered_ms > *x.since_ms ? table_row::drop
                                                        : table_row::remove;
  if (x.code == "BadDeviceToken" || x.code == "DeviceTokenNotForTopic")
    return table_row::rest;
  if (x.code == "ExpiredProviderToken")
    return table_row::renew;
  return status / 100 == 5 ? table_row::long_pause : table_row::drop;
}

table_row fcm_row(unsigned status, const provider_error& x) {
  if (status == 200)
    return table_row::done;
  if (x.code == "UNREGISTERED")
    return table_row::remove;
  if (x.code == "SENDER_ID_MISMATCH" || x.code == "INVALID_ARGUMENT")
    return table_row::rest;
  if (status == 401 && x.code != "THIRD_PARTY_AUTH_ERROR")
    return table_row::renew;
  return status / 100 == 5 ? table_row::back_off : table_row::drop;
}

table_row row_for(const device& to, const outbound::response& x) {
  if (x.status == 0)
    return x.address_refused ? table_row::drop : table_row::back_off;
  // The service of Edge throttles with status 406.
  if (x.status == 429
      || (x.status == 406 && x.retry_after_s > 0 && to.at == service::webpush))
    return table_row::throttled;
  if (to.at == service::webpush)
    return web_push_row(x.status);
  return to.at == service::apns ? apns_row(x.status, error_in(x), to)
                                : fcm_row(x.status, error_in(x));
}

/// Users choose the endpoint of Web Push and the sandbox of APNs, so any
/// response from there can be their own doing.
bool concerns_all_devices(const device& to, const outbound::response& x) {
  if (to.at == service::webpush || (to.at == service::apns && to.sandbox)
      || x.taken())
    return false;
  if (x.status == 0 || x.status / 100 == 5)
    return true;
  const auto code = error_in(x).code;
  if (to.at == service::apns)
    return x.status == 403 || code == "BadTopic" || code == "TopicDisallowed"
           || code == "TooManyProviderTokenUpdates";
  // These errors name the device if they have a code.
  return code.empty()
         && (x.status == 401 || x.status == 403 || x.status == 404);
}

} // namespace

outcome outcome_of(const push_job& job, const outbound::response& x,
                   double jitter) {
  const auto row = row_for(job.to, x);
  const auto throttled = row == table_row::throttled;
  // Status 429 of APNs is always about one device.
  const auto overloaded = x.timed_out || x.status == 503
                          || (throttled && job.to.at != service::apns);
  const auto with = [&](action next, std::int64_t delay_ms = 0) {
    return outcome{next,
                   delay_ms,
                   x.status,
                   reason_of(x),
                   throttled,
                   overloaded,
                   x.stream_wait_ms > stream_wait_ms_max,
                   concerns_all_devices(job.to, x),
                   x.is_unreachable};
  };
  // No push is tried for so long. The limits only prevent an overflow.
  const auto asked_ms
    = std::clamp<std::int64_t>(x.retry_after_s, 0, 86'400) * 1'000;
  const auto doubled_ms = 10'000 << std::min(job.retries, 12U);
  const auto own_ms = static_cast<std::int64_t>(doubled_ms * (1 + jitter / 4));
  switch (row) {
  case table_row::done:
    return with(action::done);
  case table_row::remove:
    return with(action::remove);
  case table_row::rest:
    return with(action::rest, 3'600'000);
  case table_row::renew:
    return with(job.after_renewal ? action::drop : action::renew);
  case table_row::throttled:
    return with(action::retry, std::max<std::int64_t>(asked_ms, 60'000));
  case table_row::back_off:
    return with(action::retry, std::max(asked_ms, own_ms));
  case table_row::long_pause:
    return with(action::retry, 900'000);
  default:
    return with(action::drop);
  }
}

std::string reason_of(const outbound::response& x) {
  const auto error = error_in(x);
  const auto& name = error.code.empty() ? error.general : error.code;
  // Any other text could quote the token or the endpoint.
  const auto is_name = !name.empty() && name.size() <= 40
                       && name.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ_"
                                                 "abcdefghijklmnopqrstuvwxyz")
                            == std::string::npos;
  return is_name ? x.summary() + ' ' + name : x.summary();
}

} // namespace jindou::actors::device_push::providers
