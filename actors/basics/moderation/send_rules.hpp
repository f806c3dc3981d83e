#pragma once

#include "messages/basics/errc.hpp"
#include "messages/policy/send_rights.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// The rules of `[moderation]` for the messages and edits of clients. Pure.
namespace jindou::moderation {

class word_list;
struct payload_facts;

/// False if the functions below accept every message.
bool restricts_sends(const send_options& rules);

/// True if `judge_payload` needs the facts of a payload of this size.
bool needs_facts(const send_options& rules, std::size_t payload_bytes);

/// True if `moderation.reserved-types` lists the type of the payload.
bool has_reserved_type(const send_options& rules, std::string_view payload);

struct payload_verdict {
  /// One of `none`, `payload_too_large`, `reserved_type`, `bad_shape` and
  /// `forbidden_word`.
  errc error = errc::none;
  /// If true, the message must also pass `may_mention_all`.
  bool needs_role = false;
  /// For `forbidden_word`, the line of the word list that has matched.
  std::uint32_t word_line = 0;
};

/// Checks the payload of a message to a channel of the type `to`. `words` may
/// be null. If `known` is null, the function parses the payload itself.
payload_verdict judge_payload(const send_options& rules, const word_list* words,
                              std::uint8_t to, std::string_view payload,
                              const payload_facts* known = nullptr);

/// Returns the payload with empty quotes if one of them has a listed word. An
/// honest reply must not fail for the back end's text or a cut word that it
/// quotes. Call it before `judge_payload`, which rejects what is left.
std::optional<std::string>
without_listed_quotes(const send_options& rules, const word_list* words,
                      std::string_view payload,
                      const payload_facts* known = nullptr);

/// Explains a rejection by these rules. Returns "" for other errors.
std::string_view rejection_text(errc why);

} // namespace jindou::moderation
