#include "actors/chat/polls/api/shown_polls.hpp"

#include "actors/http/api/json/json_text.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/polls/poll.hpp"
#include "messages/tables/feature_rows.hpp"

#include <optional>
#include <utility>

namespace jindou::actors::http {

waiting<result<std::map<message_seq, std::string>>>
read_polls(http_call& call, channel_key channel,
           std::vector<message_seq> seqs) {
  using keyed::poll_row;
  using keyed::vote_row;
  const auto is_user = call.caller.is_user();
  std::vector<fetch_rows> queries;
  for (const auto seq : seqs) {
    queries.push_back(
      keyed::query_rows(keyed::row_with<poll_row>(channel, seq)));
    if (is_user)
      queries.push_back(keyed::query_rows(
        keyed::row_with<vote_row>(channel, seq, call.caller.user().uid)));
  }
  CO_TRY(found, co_await call.read_each(std::move(queries)));
  std::map<message_seq, std::string> res;
  for (auto next = found.begin(); next != found.end();) {
    const auto polls = keyed::rows_as<poll_row>(std::move(*next++));
    std::optional<poll_choice> own;
    if (is_user) {
      const auto votes = keyed::rows_as<vote_row>(std::move(*next++));
      own = votes.empty() ? poll_choice{0} : votes.front().own_choice();
    }
    for (const auto& x : polls)
      res[x.seq] = poll_json(x, own);
  }
  co_return res;
}

waiting<result<void>> add_polls(http_call& call, const channel_key& channel,
                                std::span<const stored_message> messages,
                                shown_streams& to) {
  std::vector<message_seq> seqs;
  for (const auto& x : messages)
    if (may_be_poll(x.body))
      seqs.push_back(x.seq);
  if (seqs.empty())
    co_return result<void>{};
  CO_TRY(found, co_await read_polls(call, channel, std::move(seqs)));
  for (const auto& [seq, json] : found)
    add_shown_members(to, seq, json_object{}.json("poll", json).end());
  co_return result<void>{};
}

} // namespace jindou::actors::http
