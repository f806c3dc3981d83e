#pragma once

#include "messages/basics/ids.hpp"

#include <compare>
#include <string>

namespace jindou {

/// Says how far a member has read and received the messages of a chat.
/// Shape: `read_seq` is at most `delivered_seq`.
struct receipt {
  std::string uid;
  message_seq read_seq = 0;
  message_seq delivered_seq = 0;
  /// The positions say nothing about the messages up to this one, because the
  /// member cannot see them. Only the responses to queries have it.
  message_seq joined_after = 0;

  friend auto operator<=>(const receipt&, const receipt&) = default;
};

/// A receipt that has risen, and its positions before that.
struct raised_receipt {
  receipt now;
  message_seq read_before = 0;
  message_seq delivered_before = 0;

  friend auto operator<=>(const raised_receipt&, const raised_receipt&)
    = default;
};

} // namespace jindou
