#pragma once

#include "messages/basics/errc.hpp"
#include "messages/options.hpp"

#include <cstdint>
#include <string_view>

namespace jindou {
struct member_facts;
} // namespace jindou

/// The rules of `[moderation]` for the messages and edits of clients. Pure.
namespace jindou::moderation {

class word_list;

using send_options = option_sections::moderation;

/// False if the functions below accept every message.
bool restricts_sends(const send_options& rules);

/// True if clients may send to channels of this type.
bool allows_channel_type(const send_options& rules, std::uint8_t type);

struct payload_verdict {
  /// One of `none`, `payload_too_large`, `reserved_type`, `bad_shape` and
  /// `forbidden_word`.
  errc error = errc::none;
  /// If true, the message is allowed only if `may_mention_all` is true.
  bool needs_role = false;
};

/// Checks the payload of a message to a channel of the type `to`. `words` may
/// be null.
payload_verdict judge_payload(const send_options& rules, const word_list* words,
                              std::uint8_t to, std::string_view payload);

/// True if the user may mention all members of the channel. It is also true for
/// a user who is no member, and whom the channel rejects for that reason.
bool may_mention_all(const send_options& rules, const member_facts& sender);

/// Explains a rejection by these rules. Returns "" for other errors.
std::string_view rejection_text(errc why);

} // namespace jindou::moderation
