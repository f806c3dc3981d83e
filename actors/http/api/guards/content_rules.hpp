#pragma once

#include "actors/http/api/http_call.hpp"

#include <optional>
#include <string>
#include <string_view>

/// Applies the rules of `[moderation]` to what users write through HTTP.
namespace jindou::actors::http {

/// Returns an error if the caller is a user, and `text` matches the word list.
std::optional<api_error> objection_to_words(const http_call& call,
                                            std::string_view text);

/// The same for the name of a profile, and for each string in its `extra`.
std::optional<api_error> objection_to_profile(const http_call& call,
                                              std::string_view name,
                                              std::string_view extra);

/// Returns an error if only the back end can have written the `stored` payload
/// of a message. A user cannot edit it, even if it has that user's name.
std::optional<api_error> objection_to_replacing(const http_call& call,
                                                std::string_view stored);

/// Applies the rules for a SEND to an edit by the calling user.
waiting<std::optional<api_error>>
objection_to_content(http_call& call, channel_key channel, std::string payload);

} // namespace jindou::actors::http
