#include "actors/basics/moderation/send_rules.hpp"

#include "actors/basics/moderation/payload_facts.hpp"
#include "actors/basics/moderation/shown_markdown.hpp"
#include "actors/basics/moderation/word_list.hpp"
#include "messages/chat/threads/quotes.hpp"
#include "messages/policy/number_ranges.hpp"

namespace jindou::moderation {

namespace {

bool reads_payloads(const send_options& rules) {
  return rules.shapes_on || !rules.reserved_types.empty()
         || rules.mention_all_members_max != 0;
}

bool is_reserved(const send_options& rules, const payload_facts& facts) {
  return facts.type && lists_number(rules.reserved_types, *facts.type);
}

/// Markdown is checked in every message, because each app decides for itself
/// which messages it renders. Other apps show the source.
std::uint32_t line_for_text(const word_list& words, std::string_view text) {
  if (const auto res = words.line_for(text); res != 0)
    return res;
  const auto shown = shown_markdown(text);
  return shown == text ? 0 : words.line_for(shown);
}

std::uint32_t line_for_quotes(const word_list& words,
                              const payload_facts& facts) {
  for (const auto& text : facts.quoted)
    if (const auto res = line_for_text(words, text); res != 0)
      return res;
  return 0;
}

std::uint32_t line_for_payload(const word_list& words,
                               const payload_facts& facts) {
  auto res = line_for_text(words, facts.content);
  if (res == 0)
    res = words.line_for(facts.name);
  return res != 0 ? res : line_for_quotes(words, facts);
}

} // namespace

bool restricts_sends(const send_options& rules) {
  return reads_payloads(rules) || !rules.channel_types.empty()
         || rules.payload_bytes_max != 0 || !rules.words_file.empty();
}

bool needs_facts(const send_options& rules, std::size_t payload_bytes) {
  return (rules.payload_bytes_max == 0
          || payload_bytes <= rules.payload_bytes_max)
         && (reads_payloads(rules) || !rules.words_file.empty());
}

bool has_reserved_type(const send_options& rules, std::string_view payload) {
  return !rules.reserved_types.empty()
         && is_reserved(rules, facts_of_payload(payload));
}

payload_verdict judge_payload(const send_options& rules, const word_list* words,
                              std::uint8_t to, std::string_view payload,
                              const payload_facts* known) {
  if (rules.payload_bytes_max != 0 && payload.size() > rules.payload_bytes_max)
    return {errc::payload_too_large};
  if (words == nullptr && !reads_payloads(rules))
    return {};
  const auto parsed = known ? payload_facts{} : facts_of_payload(payload);
  const auto& facts = known ? *known : parsed;
  if (is_reserved(rules, facts))
    return {errc::reserved_type};
  if (rules.shapes_on && facts.has_bad_shape)
    return {errc::bad_shape};
  if (const auto line = words != nullptr ? line_for_payload(*words, facts) : 0;
      line != 0)
    return {.error = errc::forbidden_word, .word_line = line};
  return {.needs_role = facts.mentions_all && to == channel_type::group
                        && rules.mention_all_members_max != 0};
}

std::optional<std::string> without_listed_quotes(const send_options& rules,
                                                 const word_list* words,
                                                 std::string_view payload,
                                                 const payload_facts* known) {
  if (words == nullptr || !needs_facts(rules, payload.size()))
    return std::nullopt;
  const auto line = known ? line_for_quotes(*words, *known)
                          : line_for_quotes(*words, facts_of_payload(payload));
  if (line == 0)
    return std::nullopt;
  return without_quotes(payload, all_quotes);
}

std::string_view rejection_text(errc why) {
  switch (why) {
  case errc::bad_name:
    return "The channel id, the client message number or the topic is not "
           "valid.";
  case errc::forbidden_channel:
    return "Clients may not send to a guest, to a command channel, or to a "
           "type that moderation.channel-types lacks. A visitor without a "
           "token may send only to its own channels.";
  case errc::payload_too_large:
    return "The payload is larger than moderation.payload-bytes-max, or names "
           "more than 100 files.";
  case errc::reserved_type:
    return "Only the back end may send this payload type: a card, a status "
           "line, or one of moderation.reserved-types.";
  case errc::bad_shape:
    return "The field entities, mention or reply of the payload has a shape "
           "that the SDKs do not expect.";
  case errc::forbidden_word:
    return "The text has a word that is not allowed.";
  case errc::forbidden_mention:
    return "Only the owner and the administrators may mention all members of "
           "this group.";
  default:
    return {};
  }
}

} // namespace jindou::moderation
