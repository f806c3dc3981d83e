#include "actors/chat/push/service/providers/push_devices.hpp"

#include "actors/basics/http_client/url.hpp"
#include "actors/chat/push/service/providers/push_bodies.hpp"
#include "messages/text/text_encoding.hpp"
#include "messages/wire/json/json_text.hpp"

namespace jindou::actors::device_push::providers {

namespace {

bool is_endpoint_of_safari(std::string_view endpoint) {
  const auto x = outbound::parse_url(endpoint);
  return x && lower_case(x->host).ends_with(".push.apple.com");
}

/// A token of FCM does not show its kind of device.
bool is_browser_at_fcm(const push_registration& x) {
  constexpr std::uint8_t web_flag = 1;
  return x.provider == push_provider::fcm
         && (!x.options.page.empty()
             || (x.device_flag == web_flag && !x.options.updates));
}

} // namespace

device device_of(const push_registration& x) {
  auto at = service::webpush;
  if (x.provider == push_provider::apns)
    at = service::apns;
  else if (x.provider == push_provider::fcm)
    at = service::fcm;
  return {.at = at,
          .token = x.token,
          .is_fid = x.is_fid,
          .p256dh = x.p256dh,
          .auth = x.auth,
          .sandbox = x.sandbox,
          .data_only = x.data_only,
          .registered_ms = static_cast<std::int64_t>(x.registered),
          .expo = x.options.expo,
          .topic = x.options.topic,
          .page = x.options.page};
}

/// A browser must show each push. Safari ignores the tag, so it would show a
/// replacement beside the old notification.
bool takes(const push_registration& x, push_kind kind) {
  if (kind == push_kind::ring)
    return true;
  if (x.provider == push_provider::webpush)
    return kind == push_kind::replace && !is_endpoint_of_safari(x.token);
  if (kind == push_kind::badge && is_browser_at_fcm(x))
    return false;
  return x.options.updates
         || (!x.data_only && x.provider != push_provider::webhook);
}

std::string webhook_body(const push_registration& to, const content& x) {
  const auto shown = fitted(x, [](const content& y) {
    return wire::json_object{}
      .text("title", y.title)
      .text("body", y.body)
      .text("tag", y.tag)
      .number("badge", y.badge)
      .json("data", object_with(y.data))
      .end();
  });
  wire::json_object res;
  res.text("token", to.token).number("device_flag", to.device_flag);
  if (x.is_transient)
    res.number("transient", 1);
  return res.members_of(shown).end();
}

} // namespace jindou::actors::device_push::providers
