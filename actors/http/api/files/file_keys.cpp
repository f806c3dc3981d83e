#include "actors/http/api/files/file_keys.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/hex.hpp"
#include "messages/wire/sha256.hpp"

#include <algorithm>

namespace jindou::actors::http {

namespace {

struct media_type {
  std::string_view name;
  std::string_view extension;
};

/// The types that cannot contain a script. The first row with an extension
/// gives the type with which the file is served.
constexpr media_type shown_media_types[]{
  {"image/jpeg", ".jpg"},       {"image/jpg", ".jpg"},
  {"image/png", ".png"},        {"image/apng", ".png"},
  {"image/gif", ".gif"},        {"image/webp", ".webp"},
  {"image/avif", ".avif"},      {"image/bmp", ".bmp"},
  {"image/heic", ".heic"},      {"image/heif", ".heif"},
  {"image/jxl", ".jxl"},        {"image/tiff", ".tif"},
  {"audio/mpeg", ".mp3"},       {"audio/mp3", ".mp3"},
  {"audio/mp4", ".m4a"},        {"audio/m4a", ".m4a"},
  {"audio/x-m4a", ".m4a"},      {"audio/aac", ".aac"},
  {"audio/ogg", ".ogg"},        {"audio/opus", ".opus"},
  {"audio/webm", ".weba"},      {"audio/wav", ".wav"},
  {"audio/wave", ".wav"},       {"audio/x-wav", ".wav"},
  {"audio/flac", ".flac"},      {"audio/x-flac", ".flac"},
  {"audio/amr", ".amr"},        {"audio/3gpp", ".3ga"},
  {"video/mp4", ".mp4"},        {"video/x-m4v", ".mp4"},
  {"video/webm", ".webm"},      {"video/quicktime", ".mov"},
  {"video/ogg", ".ogv"},        {"video/mpeg", ".mpg"},
  {"video/x-matroska", ".mkv"}, {"video/3gpp", ".3gp"},
};

constexpr std::size_t key_part_digits = 2 * file_key_part_bytes;

std::string hashed_key_part(const std::string& text) {
  const auto sum = wire::sha256(as_bytes(text));
  return hex_of(byte_span{sum}.first(file_key_part_bytes)) + '/';
}

std::string channel_key_part(const channel_key& x) {
  return hashed_key_part("channel/" + std::to_string(x.type) + '/' + x.id);
}

/// Removes the digits of one part from `key`, if it begins with them.
bool take_key_part(std::string_view& key) {
  if (std::min(key.find_first_not_of("0123456789abcdef"), key.size())
      != key_part_digits)
    return false;
  key.remove_prefix(key_part_digits);
  return true;
}

std::string_view extension_for(std::string_view content_type) {
  const auto name
    = in_lower_case(content_type.substr(0, content_type.find_first_of("; ")));
  const auto* found
    = std::ranges::find(shown_media_types, name, &media_type::name);
  return found == std::end(shown_media_types) ? "" : found->extension;
}

} // namespace

std::string files_prefix_of(std::string_view uid) {
  return hashed_key_part("user/" + std::string{uid});
}

channel_key files_channel_of(channel_key profile) {
  if (profile.type == channel_type::person)
    profile.id = person_channel_id(profile.id, profile.id);
  return profile;
}

std::string new_file_key(std::string_view uid, const channel_key& channel,
                         std::string_view content_type, byte_span random) {
  return files_prefix_of(uid) + channel_key_part(channel) + hex_of(random)
         + std::string{extension_for(content_type)};
}

bool is_file_key(std::string_view key) {
  for (const std::string_view separator : {"/", "/", ""}) {
    if (!take_key_part(key) || !key.starts_with(separator))
      return false;
    key.remove_prefix(separator.size());
  }
  return key.empty()
         || std::ranges::find(shown_media_types, key, &media_type::extension)
              != std::end(shown_media_types);
}

std::optional<std::string_view> shown_type_of(std::string_view key,
                                              const channel_key& channel) {
  if (!is_file_key(key)
      || !key.substr(key_part_digits + 1)
            .starts_with(channel_key_part(channel)))
    return std::nullopt;
  return shown_type_of(key);
}

std::string_view shown_type_of(std::string_view key) {
  for (const auto& x : shown_media_types)
    if (key.ends_with(x.extension))
      return x.name;
  return "";
}

std::string in_lower_case(std::string_view text) {
  std::string res{text};
  for (auto& c : res)
    if (c >= 'A' && c <= 'Z')
      c = static_cast<char>(c - 'A' + 'a');
  return res;
}

} // namespace jindou::actors::http
