#pragma once

#include "messages/basics/errc.hpp"
#include "messages/options.hpp"

#include <cstdint>
#include <string_view>

/// The payload types that only the back end may send, whatever the options of
/// `[moderation]` say. Apps execute or trust them without a look at the sender.
/// Pure.
namespace jindou::moderation {

/// True for a card and for a status line, if the client API is on.
bool is_trusted_type(const option_values& config, std::uint16_t type);

/// Checks the payload of a client's message or edit. Its type is what the most
/// lenient parser of an SDK could read. A command passes if it is strict JSON,
/// and its `cmd` is `markRead` or in the comma-separated list `commands`.
/// With the rule `clients_send_any_command`, every command passes.
/// Errors: `forbidden_payload` for another command, `reserved_type` for a
///         trusted type.
errc check_back_end_types(const option_values& config, std::string_view payload,
                          std::string_view commands);

} // namespace jindou::moderation
