#pragma once

#include "messages/wire/json/json_reader.hpp"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string_view>

/// The rule of `auth.strict-payloads`. The SDKs execute a payload of type 99 as
/// a command, and their JSON parsers are lenient in different ways. So the rule
/// accepts only text in which every parser finds the same `type` and `cmd`.
namespace jindou::wire {

/// The `type` of a payload that the SDKs pass to their command listeners.
constexpr std::uint8_t command_payload_type = 99;

/// The maximum nesting depth of a payload. The JSON parser of Android is
/// recursive. The payloads of the SDKs have fewer than ten levels.
constexpr std::size_t payload_depth_max = 100;

/// The result of `check_payload`.
enum class payload_check : std::uint8_t {
  good,
  /// The payload is not exactly one JSON object in valid UTF-8.
  malformed,
  too_deep,
  /// An object has a key twice, or a key that a parser could read as another.
  ambiguous_key,
  /// `type` is missing, or is not written as an integer from 0 to 65535.
  bad_type,
  /// The payload is a command that clients may not send.
  forbidden_command,
};

/// Checks a payload from a client. A command (type 99) passes only if its `cmd`
/// is in `commands`, a comma-separated list. For a message that will be stored,
/// pass an empty list.
payload_check check_payload(std::string_view payload,
                            std::string_view commands);

/// Returns the reader of `check_payload`. `commands` must outlive it.
std::unique_ptr<text_reader<payload_check>>
strict_reader(std::string_view commands);

/// Returns a sentence for the sender. It contains nothing of the payload.
std::string_view to_string(payload_check x);

} // namespace jindou::wire
