#pragma once

#include "messages/basics/bytes.hpp"

#include <optional>
#include <string_view>

/// The client's side of WebSocket, for servers that send no fragments. Pure.
namespace jindou::bench {

/// Appends the upgrade request. Its path suits jindou and Centrifugo.
void append_web_upgrade(byte_vector& out);

/// Appends one text message.
void append_web_text(std::string_view text, byte_vector& out);

/// Removes the response to the upgrade. Returns false if it is not complete.
bool take_web_upgrade(std::string_view& input);

/// Removes the next frame and returns its payload, if the frame is complete.
std::optional<std::string_view> take_web_frame(std::string_view& input);

} // namespace jindou::bench
