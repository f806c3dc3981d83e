#include "actors/chat/reactions/totals.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/polls/poll.hpp"
#include "messages/chat/reactions/reaction_totals.hpp"
#include "messages/wire/json/json_text.hpp"

#include <utility>

namespace jindou::actors {

waiting<result<changed_totals>>
read_changed_totals(node_call& call, channel_key channel, std::uint32_t after) {
  fetch_changed_totals query{std::move(channel), after};
  CO_TRY(page, co_await call.read_local(std::move(query)));
  wire::json_object res;
  res.number("after_seq", after)
    .number("seq", page.passed)
    .array("counts", page.totals, listed_totals_json)
    .array("polls", page.polls, listed_poll_json);
  co_return changed_totals{res.end(), page.passed, page.passed < page.latest};
}

} // namespace jindou::actors
