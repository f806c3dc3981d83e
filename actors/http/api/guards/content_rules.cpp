#include "actors/http/api/guards/content_rules.hpp"

#include "actors/basics/moderation/back_end_types.hpp"
#include "actors/basics/moderation/payload_facts.hpp"
#include "actors/basics/moderation/send_rules.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/http/api/guards/policy_check.hpp"
#include "actors/sessions/session_events.hpp"
#include "messages/basics/try.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/wire/json/json_reader.hpp"
#include "messages/wire/strict_payload.hpp"

#include <utility>
#include <vector>

namespace jindou::actors::http {

namespace {

api_error broken_content_rule(const http_call& call, errc why,
                              std::uint32_t word_line = 0) {
  call.options.counters->add(why == errc::forbidden_word
                               ? counter::words_rejected
                               : counter::moderation_rejected);
  std::string text{moderation::rejection_text(why)};
  auto res = why == errc::payload_too_large || why == errc::bad_shape
               ? invalid_request(std::move(text))
               : not_allowed(std::move(text));
  res.cause = cause_of_error(why);
  res.word_line = word_line;
  return res;
}

/// An edited message is stored, so no command is allowed.
std::optional<api_error> objection_to_type(const http_call& call,
                                           std::string_view payload) {
  const auto why
    = moderation::check_back_end_types(*call.options.config, payload, "");
  if (why == errc::none)
    return std::nullopt;
  if (why == errc::reserved_type)
    return broken_content_rule(call, why);
  call.options.counters->add(counter::payloads_rejected);
  return invalid_request(
    std::string{wire::to_string(wire::payload_check::forbidden_command)});
}

/// Unlike a parsed tree, it also keeps the strings of a duplicate name.
struct json_strings final : wire::json_listener {
  std::vector<std::string> found;

  bool text(std::string_view x) override {
    found.emplace_back(x);
    return true;
  }
};

} // namespace

std::optional<api_error> objection_to_words(const http_call& call,
                                            std::string_view text) {
  const auto words = moderation::current(call.options.words);
  const auto line = call.caller.is_user() && words ? words->line_for(text) : 0;
  if (line == 0)
    return std::nullopt;
  return broken_content_rule(call, errc::forbidden_word, line);
}

std::optional<api_error> objection_to_profile(const http_call& call,
                                              std::string_view name,
                                              std::string_view extra) {
  json_strings all;
  all.text(name);
  static_cast<void>(wire::read_json(extra, all));
  for (const auto& text : all.found)
    if (auto why = objection_to_words(call, text))
      return why;
  return std::nullopt;
}

std::optional<api_error> objection_to_replacing(const http_call& call,
                                                std::string_view stored) {
  const auto& config = *call.options.config;
  if (!moderation::has_reserved_type(config.moderation, stored)
      && moderation::check_back_end_types(config, stored, "")
           != errc::reserved_type)
    return std::nullopt;
  auto res = broken_content_rule(call, errc::reserved_type);
  res.text = "Only the back end may edit a message of this payload type: a "
             "card, a status line, or one of moderation.reserved-types.";
  return res;
}

waiting<std::optional<api_error>> objection_to_content(http_call& call,
                                                       channel_key channel,
                                                       std::string payload) {
  const auto& rules = call.options.config->moderation;
  if (!moderation::allows_channel_type(rules, channel.type))
    co_return broken_content_rule(call, errc::forbidden_channel);
  if (auto why = objection_to_type(call, payload))
    co_return why;
  const auto words = moderation::current(call.options.words);
  const auto content = moderation::facts_of_payload(payload);
  const auto found = moderation::judge_payload(rules, words.get(), channel.type,
                                               payload, &content);
  if (found.error != errc::none)
    co_return broken_content_rule(call, found.error, found.word_line);
  // The rule for watchers needs no option.
  if (!content.mentions_all || channel.type != channel_type::group)
    co_return std::nullopt;
  const auto facts = co_await read_member_facts(call, std::move(channel),
                                                call.caller.user().uid);
  if (!facts)
    co_return message_error_of(facts.error());
  const auto why = moderation::may_mention_all(rules, *facts);
  // An observer gets the error of each edit. It asks now, so that a promotion
  // between two reads cannot skip the rule.
  if (why == errc::not_allowed)
    CO_TRY(co_await need_right(call, policy::action::edit));
  if (why != errc::none)
    co_return broken_content_rule(call, errc::forbidden_mention);
  co_return std::nullopt;
}

} // namespace jindou::actors::http
