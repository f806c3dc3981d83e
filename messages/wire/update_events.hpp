#pragma once

#include "messages/wire/frame.hpp"

#include <optional>
#include <string_view>

/// The EVENTs with which a client follows edits, deletions and crowds.
namespace jindou::wire::update_events {

/// The values of `event_frame::type`. Clients send only the first.
constexpr std::string_view enable = "message_updates.enable";
constexpr std::string_view ready = "message_updates.ready";
constexpr std::string_view updated = "message_updated";
constexpr std::string_view deleted = "message_deleted";
constexpr std::string_view expired = "message_expired";
constexpr std::string_view hidden = "messages_hidden";
constexpr std::string_view group_state = "group_state";
constexpr std::string_view watch_ended = "watch_ended";

/// Returns whether the client wants these events from now on. Returns nothing
/// if `x` has another type or invalid data.
std::optional<bool> opt_in_of(const event_frame& x);

/// Returns the response to an opt-in.
event_frame ready_frame(bool enabled);

} // namespace jindou::wire::update_events
