#include "actors/chat/push/api/push_requests.hpp"

#include "actors/basics/json/base64url.hpp"
#include "actors/chat/push/push_registrations.hpp"
#include "actors/chat/push/service/providers/endpoint_rules.hpp"
#include "actors/chat/push/service/providers/signing_key.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/text/text_encoding.hpp"
#include "messages/wire/json/json_text.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::http {

namespace {

constexpr std::size_t auth_secret_bytes = 16;

push_provider read_push_provider(json_fields& x) {
  const auto& all = push_provider_names;
  const auto* found = std::ranges::find(all, x.name("provider"));
  x.refuse_if(found == all.end(),
              "provider must be webpush, apns, fcm or webhook");
  return static_cast<push_provider>(found == all.end() ? 0
                                                       : found - all.begin());
}

/// Reads the fields that say whose device is meant.
push_registration read_push_device(json_fields& x) {
  constexpr auto bytes_max = push_registration::token_bytes_max;
  push_registration res{{needed_user(x, "uid")}};
  res.provider = read_push_provider(x);
  res.token = x.text("token", bytes_max);
  if (auto fid = x.text("fid", bytes_max); !fid.empty()) {
    x.refuse_if(res.provider != push_provider::fcm || !res.token.empty(),
                "fid is only for the provider fcm, instead of token");
    res.token = std::move(fid);
    res.is_fid = true;
  }
  x.refuse_if(is_blank(res.token), "token is missing");
  x.refuse_if(!std::ranges::all_of(res.token,
                                   [](char c) { return c >= ' ' && c <= '~'; }),
              "token and fid must consist of printable ASCII characters");
  if (res.provider == push_provider::apns) {
    res.token = lower_case(res.token);
    x.refuse_if(res.token.size() % 2 != 0
                  || res.token.find_first_not_of("0123456789abcdef")
                       != std::string::npos,
                "the token for apns must be an even number of hex digits");
  }
  res.id = push_id_of(res.provider, res.token);
  return res;
}

/// Also accepts base64 with padding, which many pages make with `btoa`.
std::string read_subscription_key(json_fields& x, std::string_view name) {
  auto text = x.text(name, 128);
  text.erase(text.find_last_not_of('=') + 1);
  std::ranges::replace(text, '+', '-');
  std::ranges::replace(text, '/', '_');
  return from_base64url(text).value_or("");
}

void read_subscription_keys(json_fields& x, push_registration& to) {
  to.p256dh = read_subscription_key(x, "p256dh");
  x.refuse_if(!device_push::providers::is_p256_point(to.p256dh),
              "p256dh must be a point of 65 bytes on P-256, in base64url");
  to.auth = read_subscription_key(x, "auth");
  x.refuse_if(to.auth.size() != auth_secret_bytes,
              "auth must be 16 bytes, in base64url");
}

/// Only Expo's own service can deliver to such a token.
void reject_expo_token(json_fields& x) {
  const auto token = x.text("token", push_registration::token_bytes_max);
  x.refuse_if((token.starts_with("ExponentPushToken[")
               || token.starts_with("ExpoPushToken["))
                && read_push_provider(x) != push_provider::webhook,
              "this token is for Expo's push service. Register the token of "
              "getDevicePushTokenAsync with the format expo, or use the "
              "provider webhook");
}

/// Ignores the fields that mean nothing for the provider, so that an app can
/// send the same ones on all systems.
keyed::push_options read_push_options(json_fields& x, push_provider at) {
  keyed::push_options res;
  res.updates = x.number("updates", 0, 1) == 1;
  const auto format = x.name("format");
  x.refuse_if(!format.empty() && format != "expo",
              "format must be expo or empty");
  res.expo = !format.empty()
             && (at == push_provider::apns || at == push_provider::fcm);
  if (at == push_provider::apns)
    res.topic = x.text("topic", keyed::push_options::topic_bytes_max);
  if (at == push_provider::webpush || at == push_provider::fcm)
    res.page = x.text("page", keyed::push_options::page_bytes_max);
  x.refuse_if(!res.page.empty()
                && !device_push::providers::is_page_address(res.page),
              "page must be an http or https URL without a user name and a "
              "fragment");
  return res;
}

} // namespace

register_request parse_push_register(json_fields& x) {
  reject_expo_token(x);
  auto row = read_push_device(x);
  row.options = read_push_options(x, row.provider);
  if (row.provider == push_provider::webpush)
    read_subscription_keys(x, row);
  row.sandbox = x.number("sandbox", 0, 1) == 1;
  row.data_only = x.number("data_only", 0, 1) == 1;
  row.device_flag = static_cast<std::uint8_t>(x.number("device_flag", 0, 2));
  row.fallback = x.text("fallback", push_registration::fallback_bytes_max);
  x.refuse_if(!wire::is_valid_utf8(row.fallback), "fallback must be UTF-8");
  if (is_blank(row.fallback))
    row.fallback = "New message";
  return {std::move(row), x.optional_flag("device_flag").has_value(),
          read_device_id(x)};
}

unregister_request parse_push_unregister(json_fields& x) {
  auto row = read_push_device(x);
  return {std::move(row.uid), std::move(row.id)};
}

} // namespace jindou::actors::http
