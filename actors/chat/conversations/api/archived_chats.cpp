#include "actors/chat/conversations/api/archived_chats.hpp"

#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/conversations/line_run_row.hpp"
#include "messages/chat/threads/card_digests.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

namespace jindou::actors::http {

namespace {

/// An archived chat, and the last message of the run that follows its mark.
struct chat_with_run {
  conversation_view* chat;
  message_seq last;
};

/// Skips each run, up to the first press on a card of `uid`.
waiting<result<void>> skip_runs(node_call& call, std::string uid,
                                std::vector<chat_with_run> all) {
  using keyed::press_run_row;
  std::vector<fetch_rows> queries;
  queries.reserve(all.size());
  for (const auto& [chat, last] : all)
    queries.push_back(keyed::query_rows(
      keyed::rows_with<press_run_row>(chat->channel).from(chat->archived_until),
      std::min<std::size_t>(keyed::counted_runs_max,
                            last + 1 - chat->archived_until)));
  auto found = co_await call.read_each(std::move(queries));
  if (!found && is_down(found.error()))
    co_return result<void>{};
  CO_TRY(found);
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto runs = keyed::rows_as<press_run_row>(std::move((*found)[i]));
    const auto own = std::ranges::find(runs, sender_digest(uid),
                                       &press_run_row::card_sender);
    auto& until = all[i].chat->archived_until;
    until = own != runs.end() ? std::clamp(own->first, until, all[i].last + 1)
                              : all[i].last + 1;
  }
  co_return result<void>{};
}

} // namespace

waiting<result<void>> skip_system_lines(node_call& call, std::string uid,
                                        std::vector<conversation_view>& page) {
  using keyed::line_run_row;
  std::vector<conversation_view*> chats;
  std::vector<fetch_rows> queries;
  for (auto& x : page) {
    if (x.archived_until == 0)
      continue;
    chats.push_back(&x);
    queries.push_back(keyed::query_rows(
      keyed::rows_with<line_run_row>(x.channel).from(x.archived_until), 1));
  }
  if (chats.empty())
    co_return result<void>{};
  auto found = co_await call.read_each(std::move(queries));
  if (!found && is_down(found.error()))
    co_return result<void>{};
  CO_TRY(found);
  std::vector<chat_with_run> with_runs;
  for (std::size_t i = 0; i < chats.size(); ++i)
    for (const auto& run : keyed::rows_as<line_run_row>(std::move((*found)[i])))
      if (run.first <= chats[i]->archived_until)
        with_runs.push_back({chats[i], run.last});
  if (with_runs.empty())
    co_return result<void>{};
  co_return co_await skip_runs(call, std::move(uid), std::move(with_runs));
}

} // namespace jindou::actors::http
