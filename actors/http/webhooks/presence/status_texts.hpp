#pragma once

#include "actors/http/webhooks/presence/status_entries.hpp"

#include <cstdint>
#include <string>
#include <string_view>

/// The entries of the two webhooks about sessions, as texts. Pure.
namespace jindou::actors::webhooks {

/// Returns the part of an entry of `user.onlinestatus` that follows the uid.
std::string online_status_suffix(const status_entry& x);

/// Returns an entry of `user.session.status`. A logout without a cause is that
/// of a node that has failed. Units: `now_ms` in ms since 1970.
std::string session_status_json(const status_entry& x, std::int64_t now_ms);

/// Translates a cause of the user history to a `close_reason` of WuKongIM v3.
std::string_view close_reason_of(std::string_view cause);

} // namespace jindou::actors::webhooks
