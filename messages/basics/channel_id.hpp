#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>

/// The names of channels as they are stored, made of the names that clients
/// use, by the rules of WuKongIM v2.
namespace jindou {

/// CRC-32 (IEEE), which decides the order in the id of a person channel.
std::uint32_t crc32_of(std::string_view bytes);

/// The stored id of the channel between two people: the same whoever asks. The
/// uid with the larger CRC-32 comes first; of equal ones the larger uid.
std::string person_channel_id(std::string_view a, std::string_view b);

/// The stored id of the channel between a user and an agent.
std::string agent_channel_id(std::string_view uid, std::string_view agent);

/// The stored id of what a client calls `id` when it sends: person and agent
/// channels are named after both ends, all others as they are.
std::string stored_channel_id(std::string_view from_uid, std::string_view id,
                              std::uint8_t type);

/// The two ends of a person or agent channel; nothing unless there is exactly
/// one `@`.
std::optional<std::pair<std::string_view, std::string_view>>
split_channel_id(std::string_view id);

/// Returns `x` with the two uids of a one-to-one chat, or of its command
/// channel, in the order of `person_channel_id`. Other channels stay as they
/// are.
channel_key in_stored_order(channel_key x);

/// The two ways in which an operator writes a channel: `g1/2` and `2/g1`.
enum class channel_notation : std::uint8_t { id_first, type_first };

/// Parses `ID/TYPE` or `TYPE/ID`. If both are possible, as in `7/2`, `usual`
/// decides. The two uids of a one-to-one chat may be given in either order.
std::optional<channel_key> parse_channel_name(std::string_view text,
                                              channel_notation usual);

/// Command channels: a suffix to the stored id.
std::string command_channel_id(std::string_view id);
bool is_command_channel(std::string_view id);

/// Returns `id` without the suffix, if it has one.
std::string_view without_command_suffix(std::string_view id);

/// Returns how `reader` names a one-to-one chat or its command channel. Returns
/// "" for other channels and for the chats of other users.
std::string peer_channel_id(const channel_key& channel,
                            std::string_view reader);

/// The stored id of the temporary channel to a list of receivers: decimal
/// FNV-1a 64 of the uids, joined by commas as given, with the command suffix.
std::string temp_channel_id(std::span<const std::string> receivers);

/// The visitor of a customer service channel: what stands before the first bar.
std::string_view visitor_of(std::string_view id);

/// Says whether `text` has a character that uids and channel ids may not have:
/// `@`, `#` or `&`.
bool has_special_characters(std::string_view text);

/// Says whether a user can be called `uid` by every call of the API: valid
/// UTF-8 without control characters, and not the name of a command channel.
/// Whether it is blank or has special characters is another question.
bool is_speakable(std::string_view uid);

/// True if a user with this uid could log in. `uid_rule_text` explains it.
bool is_login_uid(std::string_view uid);

constexpr std::string_view uid_rule_text
  = "a uid has 1 to 1024 bytes, contains no @, #, & or control character, and "
    "does not end in ____cmd";

/// True if the HTTP API can name the channel that a client calls `id`. That
/// needs UTF-8 without NUL. A channel that takes messages without being created
/// also needs an id that is not blank, and a peer without `@`.
bool is_nameable(std::uint8_t type, std::string_view id);

} // namespace jindou
