#include "actors/http/api/reports/evidence.hpp"

#include "actors/http/api/files/file_keys.hpp"
#include "actors/http/api/json/message_json.hpp"
#include "actors/node_api/reports/report_rows.hpp"

#include <algorithm>
#include <charconv>
#include <string_view>

namespace jindou::actors::http {

namespace {

/// Removes the next character from the JSON text `rest`. It decodes the escapes
/// that a key can have, because many JSON writers escape each slash.
char take_json_character(std::string_view& rest) {
  constexpr std::size_t escape_size = 6;
  auto res = rest.front();
  std::size_t size = 1;
  if (rest.starts_with("\\/")) {
    res = '/';
    size = 2;
  } else if (rest.starts_with("\\u00") && rest.size() >= escape_size) {
    unsigned char code = 0;
    std::from_chars(rest.data() + 4, rest.data() + escape_size, code, 16);
    res = static_cast<char>(code);
    size = escape_size;
  }
  rest.remove_prefix(size);
  return res;
}

/// Removes and returns the characters up to the first that no key can have.
std::string take_key_characters(std::string_view& rest) {
  std::string res;
  while (!rest.empty()) {
    const auto c = take_json_character(rest);
    if ((c < 'a' || c > 'z') && (c < '0' || c > '9') && c != '/' && c != '.')
      break;
    res.push_back(c);
  }
  return res;
}

/// Returns either the keys of this channel or those of others. If they were
/// mixed, a user could write the key of any file into a message, and make a
/// moderator open it.
std::vector<std::string> file_keys_in(std::string_view payload,
                                      const channel_key& channel,
                                      bool own = true) {
  std::vector<std::string> res;
  while (!payload.empty() && res.size() < files_per_message_max)
    if (auto word = take_key_characters(payload);
        is_file_key(word) && shown_type_of(word, channel).has_value() == own
        && std::ranges::find(res, word) == res.end())
      res.push_back(std::move(word));
  return res;
}

std::string_view beginning_of_payload(std::string_view all, std::size_t most) {
  if (all.size() <= most)
    return all;
  // A character of UTF-8 has up to three bytes of the form 10xxxxxx.
  auto size = most;
  while (size + 3 > most && (static_cast<unsigned char>(all[size]) >> 6) == 2)
    --size;
  return all.substr(0, size);
}

} // namespace

copied_message copy_as_evidence(const stored_message& x,
                                const channel_key& channel,
                                std::size_t payload_bytes_max) {
  const auto payload = x.deleted ? std::string_view{} : x.body.payload;
  return {std::string{shown_sender(x)},
          x.body.message_id,
          x.seq,
          x.time,
          std::string{beginning_of_payload(payload, payload_bytes_max)},
          x.deleted,
          payload.size() > payload_bytes_max,
          file_keys_in(payload, channel)};
}

std::vector<std::string> foreign_file_keys_in(const stored_message& x,
                                              const channel_key& channel) {
  return file_keys_in(x.deleted ? std::string_view{} : x.body.payload, channel,
                      false);
}

copied_profile copy_as_evidence(const keyed::profile_row& x) {
  copied_profile res{x.name, x.logo, x.extra};
  if (shown_type_of(x.logo, files_channel_of(x.channel)))
    res.file_keys.push_back(x.logo);
  return res;
}

} // namespace jindou::actors::http
