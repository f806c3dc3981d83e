#pragma once

#include "messages/log/commands/command_parts.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// A *card* is a message of the back end with buttons. A *press* is a reply
/// that has the id of a button as its `choice`. Pure.
namespace jindou {

constexpr std::uint16_t card_type = 1'200;
constexpr std::size_t button_id_bytes_max = 64;

constexpr bool is_button_id(std::string_view x) {
  return !x.empty() && x.size() <= button_id_bytes_max;
}

/// True for 1 to 80 characters that are not all white space.
bool is_button_label(std::string_view x);

struct card_button {
  std::string id = {};
  std::string label = {};
};

/// False for nearly all messages that are no card. It parses nothing.
bool may_be_card(const command::append_message& x);

/// Returns the buttons that a user can press, or nothing if `x` is no card.
/// Links and invalid buttons are left out, by the same rules as in the client.
/// Replicas decide by this function, so a change needs a feature level.
std::optional<std::vector<card_button>>
buttons_of(const command::append_message& x);

} // namespace jindou
