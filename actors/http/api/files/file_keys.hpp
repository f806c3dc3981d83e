#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

/// The names of files in the bucket. A key is `USER/CHANNEL/RANDOM`, and each
/// part has 32 hex digits. The key of a picture, audio or video also has an
/// extension. So a key says who may read the file and how it is served, and the
/// node stores nothing for it until it is forwarded. Messages contain keys, so
/// the format must never change. Pure.
namespace jindou::actors::http {

constexpr std::size_t file_key_part_bytes = 16;

/// Returns the text with which the keys of all files of a user begin.
std::string files_prefix_of(std::string_view uid);

/// Returns the channel to which the picture of a profile is uploaded. For a
/// user, that is the user's chat with the own uid.
channel_key files_channel_of(channel_key profile);

/// Returns the key of a new file.
/// Shape: `channel` has its stored id, and `random` has `file_key_part_bytes`.
std::string new_file_key(std::string_view uid, const channel_key& channel,
                         std::string_view content_type, byte_span random);

/// True if `key` has the form of a key of any channel.
bool is_file_key(std::string_view key);

/// Returns the media type with which a browser may show the file, or "" for a
/// download. Returns nothing if `key` is not the key of a file of `channel`.
std::optional<std::string_view> shown_type_of(std::string_view key,
                                              const channel_key& channel);

/// The same for a key whose channel was checked earlier.
std::string_view shown_type_of(std::string_view key);

/// Converts the ASCII letters of a media type or of the name of a header.
std::string in_lower_case(std::string_view text);

} // namespace jindou::actors::http
