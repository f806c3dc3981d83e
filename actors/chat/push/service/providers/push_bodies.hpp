#pragma once

#include "actors/chat/push/service/providers/push_job.hpp"

#include <string_view>

/// The JSON that each provider gets. If it is too long, first the body and then
/// the title is cut, between characters. Pure.
namespace jindou::actors::device_push::providers {

/// All providers allow 4,096 bytes, but Mozilla's bridge to phones allows only
/// 2,744 after the encryption.
constexpr std::size_t push_json_bytes_max = 2'600;

/// A message for FCM has the text once for each of Android, iOS and browsers.
/// It stays below 4,096 bytes as a whole, and a device gets only its part.
constexpr std::size_t fcm_json_bytes_max = 3'900;

/// How long a provider keeps a push for a device that it cannot reach.
constexpr std::int64_t push_lifetime_s = 86'400;

/// Returns the whole characters within the first `size` bytes.
std::string whole_characters(const std::string& text, std::size_t size);

using text_pairs = std::vector<std::pair<std::string, std::string>>;
using render_fun = std::function<std::string(const content&)>;

/// Returns the JSON that `render` makes of `x`, within the limit. Unless `x` is
/// a ring, `render` finds its kind in the data, under the name `update`.
std::string fitted(content x, const render_fun& render,
                   std::size_t bytes_max = push_json_bytes_max);

/// Returns a JSON object with these names and values.
std::string object_with(const text_pairs& all);

/// Returns a declarative Web Push message. Its link is `page`, with the channel
/// in the fragment.
std::string web_push_text(const content& x, std::string_view page);

std::string apns_body(const device& to, const content& x);

/// Returns the names and values of the headers of APNs, except for the topic.
text_pairs apns_headers(const content& x, std::int64_t now_s);

/// Returns the body of `messages:send`. The token does not count toward the
/// limit, because the device does not get it.
std::string fcm_body(const device& to, const content& x, std::int64_t now_s);

} // namespace jindou::actors::device_push::providers
