#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

/// The names of files. A key is `USER/CHANNEL/RANDOM`, and each part has 32 hex
/// digits. The key of a picture, audio or video also has an extension, which
/// says how it is served. Messages contain keys, so the format must never
/// change. Pure.
///
/// The channel part of a *managed key* begins with 16 zeros. Its file needs a
/// hold (`file_tables.hpp`), and is deleted after the last one. Other keys are
/// from before feature level 5. The readers of their channel can always read
/// them, and the node never deletes their files.
namespace jindou {

constexpr std::size_t file_key_part_bytes = 16;
/// The size of a key without an extension.
constexpr std::size_t file_key_bytes_min = (6 * file_key_part_bytes) + 2;

/// The beginning of the channel part of a managed key.
constexpr std::string_view managed_key_mark = "0000000000000000";

/// A message with more managed keys is rejected.
constexpr std::size_t managed_keys_per_message_max = 100;

/// Returns the 32 hex digits that stand for a user in keys and holds.
std::string user_hash_of(std::string_view uid);

/// The same for a channel with its stored id.
std::string channel_hash_of(const channel_key& channel);

/// Returns the text with which the keys of all files of a user begin.
std::string files_prefix_of(std::string_view uid);

/// Returns the channel to which the picture of a profile is uploaded. For a
/// user, that is the user's chat with the own uid.
channel_key files_channel_of(channel_key profile);

/// Returns the key of a new file.
/// Shape: `channel` has its stored id, and `random` has `file_key_part_bytes`.
std::string new_file_key(std::string_view uid, const channel_key& channel,
                         std::string_view content_type, byte_span random);

/// Turns the result of `new_file_key` into a managed key.
std::string as_managed_key(std::string key);

/// True if `key` has the form of a key of any channel.
bool is_file_key(std::string_view key);

bool is_managed_key(std::string_view key);

/// True if the file with this managed key was uploaded to the channel whose
/// `channel_hash_of` is `channel_hash`.
bool was_uploaded_to(std::string_view key, std::string_view channel_hash);

/// Returns the size of the key with which `text` begins, or 0.
std::size_t size_of_leading_key(std::string_view text);

/// Returns the media type with which a browser may show the file, or "" for a
/// download. Returns nothing if `key` is managed, or of another channel.
std::optional<std::string_view> shown_type_of(std::string_view key,
                                              const channel_key& channel);

/// The same for a key whose channel was checked earlier.
std::string_view shown_type_of(std::string_view key);

} // namespace jindou
