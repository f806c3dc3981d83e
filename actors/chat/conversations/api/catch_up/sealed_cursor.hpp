#pragma once

#include "actors/chat/conversations/api/catch_up/sync_cursor.hpp"
#include "messages/catalog/command.hpp"
#include "messages/catalog/look_up.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// Encrypts cursors, because their log positions would show every user the
/// traffic of the service. Pure, except that OpenSSL provides random numbers.
namespace jindou::actors::http {

/// The key for the cursors of the users of one Raft group. It is a control
/// value of that group, so every node has it. Nodes that create one at the same
/// time store several, and all of them stay valid.
struct cursor_key {
  static constexpr std::string_view prefix = "cursor-key/";

  std::uint64_t id = 0;
  std::array<std::byte, 32> secret = {};
  /// The positions when the key was stored, or 0 where they were unknown. No
  /// node has issued an unencrypted cursor beyond them. Accepting one would let
  /// a user find the current positions by trial.
  group_positions unsealed_max = {};

  /// Returns no value if the system has no random numbers.
  static std::optional<cursor_key> random();

  /// Returns no value if `x` is not a result of `put`.
  static std::optional<cursor_key> stored_as(const named_value& x);

  command::control_put put() const;

  bool operator==(const cursor_key&) const = default;
};

/// An encrypted cursor. Its length does not depend on the positions, and two
/// texts of the same cursor share only `head` and `key`.
struct sealed_cursor {
  /// Has only `user`, `store` and `epoch`, which are not encrypted. They tell
  /// why a cursor is not valid, also on a node that lacks its key.
  sync_cursor head;
  /// The id of its key.
  std::uint64_t key = 0;
  byte_vector bytes = {};

  /// Returns the text for a device, or no value if OpenSSL fails.
  static std::optional<std::string> text_of(const sync_cursor& x,
                                            const cursor_key& with);

  /// Returns no value unless `text` has the form of a result of `text_of`.
  static std::optional<sealed_cursor> parse(std::string_view text);

  /// Returns no value if the cursor was changed, or has another key.
  std::optional<sync_cursor> open(const cursor_key& with) const;
};

} // namespace jindou::actors::http
