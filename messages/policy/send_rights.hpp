#pragma once

#include "messages/basics/errc.hpp"
#include "messages/options.hpp"

#include <cstdint>

namespace jindou {
struct member_facts;
} // namespace jindou

/// The rules of `[moderation]` that do not read a payload. Pure.
namespace jindou::moderation {

using send_options = option_sections::moderation;

/// True if clients may send to channels of this type.
bool allows_channel_type(const send_options& rules, std::uint8_t type);

/// Checks whether the user may mention all members of the channel. It does not
/// leave a stranger to the channel, because the stranger could join in between.
/// Errors: `forbidden_mention`, `not_subscribed` for a stranger, and
///         `not_allowed` for an observer.
errc may_mention_all(const send_options& rules, const member_facts& sender);

} // namespace jindou::moderation
