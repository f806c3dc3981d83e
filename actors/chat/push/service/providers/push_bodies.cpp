#include "actors/chat/push/service/providers/push_bodies.hpp"

#include "messages/text/percent_encoding.hpp"
#include "messages/wire/json/json_text.hpp"

#include <algorithm>

namespace jindou::actors::device_push::providers {

namespace {

/// On Android, only the channel of a notification can turn its sound off. If
/// the app has not created this one, the system uses the default channel.
constexpr auto quiet_android_channel = "jindou_updates";

/// Expo ignores the default channel of the app for a notification that it shows
/// itself. If the app lacks this one, Expo uses its channel "Miscellaneous".
constexpr auto expo_android_channel = "messages";

/// Returns the Android channel of a notification, or "" for the app's default.
std::string_view android_channel_of(const device& to, const content& x) {
  if (x.kind == push_kind::replace)
    return quiet_android_channel;
  return to.expo && x.kind == push_kind::ring ? expo_android_channel : "";
}

/// Keeps the longest start of `part` with which `fits` is true. Escapes and
/// copies make a character longer in the JSON, so this is a binary search.
void cut_to_fit(std::string& part, const std::function<bool()>& fits) {
  const auto whole = part;
  std::size_t good = 0;
  for (auto too_long = whole.size() + 1; good + 1 < too_long;) {
    const auto size = (good + too_long) / 2;
    part = whole_characters(whole, size);
    (fits() ? good : too_long) = size;
  }
  part = whole_characters(whole, good);
}

/// The link of a note names its ticket.
std::string link_to_chat(const content& x, std::string_view page) {
  const auto ticket = std::ranges::find_if(
    x.data, [](const auto& one) { return one.first == "notes_of"; });
  const auto is_note = ticket != x.data.end();
  std::string res{page};
  auto separator = '#';
  for (const auto& [name, value] : x.data)
    if (name == "channel_id" || name == "channel_type")
      res += std::exchange(separator, '&') + name + '='
             + percent_encoded(is_note && name == "channel_id" ? ticket->second
                                                               : value);
  return is_note ? res + "&notes=1" : res;
}

/// Begins the notification of a browser or of Android.
wire::json_object shown_parts(const content& x) {
  wire::json_object res;
  res.text("title", x.title).text("body", x.body).text("tag", x.tag);
  return res;
}

/// Returns the data for an app that changes its notifications itself.
text_pairs data_with_tag(const content& x) {
  auto res = x.data;
  res.insert(res.end(), {{"tag", x.tag}, {"badge", std::to_string(x.badge)}});
  return res;
}

std::string aps_of(const content& x) {
  wire::json_object res;
  if (x.kind == push_kind::badge)
    return res.number("badge", x.badge).end();
  res.json("alert", object_with({{"title", x.title}, {"body", x.body}}))
    .number("badge", x.badge);
  if (x.kind == push_kind::ring)
    res.text("sound", "default");
  else
    res.text("interruption-level", "passive");
  return res.number("mutable-content", 1).text("thread-id", x.tag).end();
}

std::string apns_payload(const device& to, const content& x) {
  wire::json_object res;
  res.json("aps", aps_of(x));
  for (const auto& [name, value] : x.data)
    res.text(name, value);
  if (to.expo)
    res.json("body", object_with(data_with_tag(x)));
  return res.end();
}

/// Expo parses `body` as the app's data, and shows `message`.
text_pairs expo_data(const device& to, const content& x) {
  auto res = x.data;
  res.insert(res.end(),
             {{"tag", x.tag}, {"body", object_with(data_with_tag(x))}});
  if (x.kind != push_kind::badge)
    res.insert(res.end(), {{"title", x.title}, {"message", x.body}});
  if (const auto channel = android_channel_of(to, x); !channel.empty())
    res.emplace_back("channelId", channel);
  return res;
}

text_pairs fcm_data(const device& to, const content& x) {
  if (to.expo)
    return expo_data(to, x);
  auto res
    = to.data_only || x.kind != push_kind::ring ? data_with_tag(x) : x.data;
  if (to.data_only && x.kind != push_kind::badge)
    res.insert(res.end(), {{"title", x.title}, {"body", x.body}});
  return res;
}

/// Android lowers the priority of all messages to an app whose urgent messages
/// show nothing.
std::string android_part(const device& to, const content& x, bool is_shown) {
  wire::json_object res;
  res.text("priority", x.kind == push_kind::badge ? "NORMAL" : "HIGH")
    .text("ttl", std::to_string(push_lifetime_s) + 's');
  if (!is_shown)
    return res.end();
  auto shown = shown_parts(x);
  if (const auto channel = android_channel_of(to, x); !channel.empty())
    shown.text("channelId", channel);
  return res.json("notification", shown.end()).end();
}

std::string browser_part(const device& to, const content& x) {
  const auto* sound = x.kind == push_kind::ring ? "renotify" : "silent";
  wire::json_object res;
  res
    .json("headers", object_with({{"TTL", std::to_string(push_lifetime_s)},
                                  {"Urgency", "high"}}))
    .json("notification", shown_parts(x).truth(sound).end());
  // FCM rejects a message with any other link.
  if (to.page.starts_with("https://"))
    res.json("fcmOptions", object_with({{"link", link_to_chat(x, to.page)}}));
  return res.end();
}

std::string fcm_message(const device& to, const content& x,
                        std::int64_t now_s) {
  const auto is_shown = !to.data_only && x.kind != push_kind::badge;
  wire::json_object res;
  res.json("data", object_with(fcm_data(to, x)))
    .json("android", android_part(to, x, is_shown));
  if (is_shown && !to.expo)
    res.json("webpush", browser_part(to, x));
  res.open("apns");
  res.json("headers", object_with(apns_headers(x, now_s)))
    .json("payload", apns_payload(to, x))
    .close();
  return res.end();
}

} // namespace

std::string whole_characters(const std::string& text, std::size_t size) {
  while (size > 0 && size < text.size() && (text[size] & 0xc0) == 0x80)
    --size;
  return text.substr(0, size);
}

std::string fitted(content x, const render_fun& render, std::size_t bytes_max) {
  if (x.kind == push_kind::replace)
    x.data.emplace_back("update", "replace");
  if (x.kind == push_kind::badge) {
    x.data.emplace_back("update", "badge");
    x.title = x.body = "";
  }
  if (auto res = render(x); res.size() <= bytes_max)
    return res;
  const auto fits = [&] { return render(x).size() <= bytes_max; };
  cut_to_fit(x.body, fits);
  cut_to_fit(x.title, fits);
  return render(x);
}

std::string object_with(const text_pairs& all) {
  wire::json_object res;
  for (const auto& [name, value] : all)
    res.text(name, value);
  return res.end();
}

std::string web_push_text(const content& x, std::string_view page) {
  return fitted(x, [link = link_to_chat(x, page)](const content& y) {
    auto shown = shown_parts(y);
    shown.json("data", object_with(y.data)).text("navigate", link);
    if (y.kind != push_kind::ring)
      shown.truth("silent");
    return wire::json_object{}
      .number("web_push", 8030)
      .json("notification", shown.end())
      .end();
  });
}

std::string apns_body(const device& to, const content& x) {
  return fitted(x, std::bind_front(apns_payload, std::cref(to)));
}

/// A badge has the type `alert` too. With a lower priority, it could arrive
/// after a later push, and set an old number.
text_pairs apns_headers(const content& x, std::int64_t now_s) {
  const auto expires_s = x.is_transient ? 0 : now_s + push_lifetime_s;
  text_pairs res{{"apns-push-type", "alert"},
                 {"apns-priority", "10"},
                 {"apns-expiration", std::to_string(expires_s)}};
  if (x.kind != push_kind::badge)
    res.emplace_back("apns-collapse-id", whole_characters(x.tag, 64));
  return res;
}

std::string fcm_body(const device& to, const content& x, std::int64_t now_s) {
  // On iOS, Firebase for Flutter and React Native removes `message_id`.
  auto all = x;
  for (const auto& [name, value] : x.data)
    if (name == "message_id" && !to.expo)
      all.data.emplace_back("msg_id", value);
  const auto message = fitted(
    std::move(all), [&](const content& y) { return fcm_message(to, y, now_s); },
    fcm_json_bytes_max);
  wire::json_object res;
  res.open("message");
  res.text(to.is_fid ? "fid" : "token", to.token).members_of(message).close();
  return res.end();
}

} // namespace jindou::actors::device_push::providers
