#include "messages/chat/files/file_keys.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/text/hex.hpp"
#include "messages/text/text_encoding.hpp"
#include "messages/wire/sha256.hpp"

#include <algorithm>

namespace jindou {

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

constexpr std::size_t channel_part_at = key_part_digits + 1;

std::string hashed_key_part(const std::string& text) {
  const auto sum = wire::sha256(as_bytes(text));
  return hex_of(byte_span{sum}.first(file_key_part_bytes));
}

bool fits_key_at(std::size_t i, char c) {
  if (i % channel_part_at == key_part_digits)
    return c == '/';
  return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
}

std::string_view extension_for(std::string_view content_type) {
  const auto name
    = lower_case(content_type.substr(0, content_type.find_first_of("; ")));
  const auto* found
    = std::ranges::find(shown_media_types, name, &media_type::name);
  return found == std::end(shown_media_types) ? "" : found->extension;
}

} // namespace

std::string user_hash_of(std::string_view uid) {
  return hashed_key_part("user/" + std::string{uid});
}

std::string channel_hash_of(const channel_key& channel) {
  return hashed_key_part("channel/" + std::to_string(channel.type) + '/'
                         + channel.id);
}

std::string files_prefix_of(std::string_view uid) {
  return user_hash_of(uid) + '/';
}

channel_key files_channel_of(channel_key profile) {
  if (profile.type == channel_type::person)
    profile.id = person_channel_id(profile.id, profile.id);
  return profile;
}

std::string new_file_key(std::string_view uid, const channel_key& channel,
                         std::string_view content_type, byte_span random) {
  return files_prefix_of(uid) + channel_hash_of(channel) + '/' + hex_of(random)
         + std::string{extension_for(content_type)};
}

std::string as_managed_key(std::string key) {
  key.insert(channel_part_at, managed_key_mark);
  return key.erase(channel_part_at + key_part_digits, managed_key_mark.size());
}

bool is_file_key(std::string_view key) {
  return !key.empty() && size_of_leading_key(key) == key.size();
}

bool is_managed_key(std::string_view key) {
  return is_file_key(key)
         && key.substr(channel_part_at).starts_with(managed_key_mark);
}

bool was_uploaded_to(std::string_view key, std::string_view channel_hash) {
  constexpr auto mark = managed_key_mark.size();
  return is_managed_key(key)
         && channel_hash.starts_with(
           key.substr(channel_part_at + mark, key_part_digits - mark));
}

std::size_t size_of_leading_key(std::string_view text) {
  if (text.size() < file_key_bytes_min || text[key_part_digits] != '/')
    return 0;
  for (std::size_t i = 0; i < file_key_bytes_min; ++i)
    if (!fits_key_at(i, text[i]))
      return 0;
  // No extension begins with another one.
  for (const auto& x : shown_media_types)
    if (text.substr(file_key_bytes_min).starts_with(x.extension))
      return file_key_bytes_min + x.extension.size();
  return file_key_bytes_min;
}

std::optional<std::string_view> shown_type_of(std::string_view key,
                                              const channel_key& channel) {
  if (!is_file_key(key)
      || !key.substr(channel_part_at).starts_with(channel_hash_of(channel)))
    return std::nullopt;
  return shown_type_of(key);
}

std::string_view shown_type_of(std::string_view key) {
  for (const auto& x : shown_media_types)
    if (key.ends_with(x.extension))
      return x.name;
  return "";
}

} // namespace jindou
