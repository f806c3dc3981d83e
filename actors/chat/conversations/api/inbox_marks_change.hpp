#pragma once

#include "actors/chat/groups/api/social/social_requests.hpp"
#include "actors/http/api/http_call.hpp"

#include <optional>

namespace jindou::actors::http {

/// Returns the command for the archive and unread marks of a request, if one is
/// needed. A change of `mute` needs one in an archived chat, or it would move
/// the chat into the archive or out of it. Propose it before the settings.
/// Errors: those of a read.
waiting<result<std::optional<command::inbox_marks_put>>>
inbox_marks_change_of(http_call& call, const settings_request& x);

} // namespace jindou::actors::http
