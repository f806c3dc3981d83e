#include "actors/chat/history/api/message_json.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/chat/threads/api/hidden_quotes.hpp"
#include "actors/chat/threads/presses.hpp"
#include "actors/http/api/content_epoch.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/threads/card.hpp"
#include "messages/chat/threads/reply_claim.hpp"

#include <algorithm>
#include <span>
#include <string>
#include <utility>
#include <vector>

// The endpoint with which a back end checks a press against the stored card.

namespace jindou::actors::http {

namespace {

struct choice_request {
  press_query press;
  std::string choice;
};

/// A user has written `choice`, so an invalid one is no error of the request.
choice_request parse_choice(json_fields& x) {
  choice_request res{{read_channel_of_user(x)}, x.text("choice", SIZE_MAX)};
  res.press.uid = needed_name(x, "uid");
  res.press.choice = choice_digest(res.choice);
  res.press.card_id = static_cast<message_id>(x.id("message_id"));
  x.refuse_if(res.press.card_id == 0, "message_id must not be 0");
  res.press.press = x.number("press_seq", 0, UINT32_MAX);
  return res;
}

std::string choice_json(const choice_request& request, const checked_press& x,
                        content_epoch epoch) {
  const auto all = buttons_of(x.card.body).value_or(std::vector<card_button>{});
  const auto button = std::ranges::find(all, request.choice, &card_button::id);
  if (!x.counts || button == all.end())
    return "{}";
  json_object res;
  res.json("card", message_json(request.press.channel, x.card))
    .json(
      "button",
      json_object{}.text("id", button->id).text("label", button->label).end())
    .number("first_seq", x.first)
    .number("user_first_seq", x.user_first)
    .number("text_changed", x.text_changed ? 1U : 0U)
    .text("content_epoch", std::to_string(epoch));
  if (const auto seq = request.press.press; seq != 0)
    res.number("first", x.first == seq ? 1U : 0U)
      .number("first_of_user", x.user_first == seq ? 1U : 0U);
  return res.end();
}

json_response check_choice(http_call& call, choice_request request) {
  if (is_foreign_chat(request.press.channel))
    co_return not_accessible();
  request.press.since_join = is_since_join(*call.options.config);
  CO_TRY(found, co_await check_press(call, request.press));
  CO_TRY(hidden, co_await hidden_up_to(call, request.press.channel));
  if (found && found->card.seq <= hidden)
    found.reset();
  if (found)
    hide_quotes(call, found->card, hidden);
  CO_TRY(epoch, co_await read_epoch(call));
  co_return choice_json(request, found.value_or(checked_press{}), epoch);
}

} // namespace

std::span<const route> choice_routes() {
  static constexpr route rows[]{
    route::read("/message/choice", steps<parse_choice, check_choice>)
      .coded()
      .with_epoch()
      .with_reader()
      .failures(message_failure),
  };
  return rows;
}

} // namespace jindou::actors::http
