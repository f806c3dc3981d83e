#include "actors/chat/files/inspection/top_uploaders.hpp"

#include "actors/inspection/stored/stored_reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/system/numbers.hpp"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace jindou::actors::inspection {

namespace {

/// No query begins within this time before the deadline of the command.
constexpr std::chrono::seconds ranking_step_margin{2};

/// A uid that a run has found must not outlast its erasure for long.
constexpr std::chrono::seconds ranking_pause_max{30};

/// Each run keeps up to 100 KiB for each Raft group.
constexpr std::size_t open_rankings_max = 4;

std::optional<space_ranking> take_ranking(const shell_call& call,
                                          open_rankings& from) {
  std::erase_if(from.by_number, [](const auto& x) {
    return x.second.until < std::chrono::steady_clock::now();
  });
  const auto after = call.asked.options.find("after");
  if (after != call.asked.options.end()) {
    auto found = from.by_number.extract(
      parse_number<std::uint64_t>(after->second).value_or(0));
    if (found.empty())
      return std::nullopt;
    return std::move(found.mapped().ranking);
  }
  std::vector<group_id> groups;
  for (const auto owner : call.data_groups())
    groups.push_back(call.group_of(owner));
  return space_ranking{std::move(groups), call.asked.limit};
}

table pause_ranking(const request& asked, space_ranking x, open_rankings& to) {
  auto res = x.progress();
  res.arranged = true;
  res.next = "files top --after " + std::to_string(++to.last_number)
             + " --limit " + std::to_string(asked.limit);
  if (!asked.sort.empty())
    res.next += " --sort " + quoted_word(asked.sort);
  if (to.by_number.size() == open_rankings_max)
    to.by_number.erase(to.by_number.begin());
  to.by_number.emplace(
    to.last_number,
    open_rankings::waiting_run{std::move(x), std::chrono::steady_clock::now()
                                               + ranking_pause_max});
  return res;
}

template <class Query>
waiting<result<void>> feed_ranking(shell_call& call, Query query,
                                   space_ranking& to) {
  CO_TRY(found, co_await call.read(std::move(query)));
  to.add(std::move(found));
  co_return result<void>{};
}

} // namespace

waiting<table> list_top_uploaders(shell_call& call, open_rankings& open) {
  auto ranking = take_ranking(call, open);
  if (!ranking)
    co_return ended(outcome::failed,
                    "this run has ended, or newer ones have replaced it. Run "
                    "`files top` again.");
  // One query at a time leaves the applier free for messages in between.
  while (std::chrono::steady_clock::now()
         < call.asked.deadline - ranking_step_margin) {
    const auto* holds = ranking->needed_holds();
    const auto* uids = ranking->needed_uids();
    if (holds == nullptr && uids == nullptr) {
      auto res = ranking->end();
      add_stale_fact(res, call.stale());
      co_return res;
    }
    auto step = holds != nullptr ? feed_ranking(call, *holds, *ranking)
                                 : feed_ranking(call, *uids, *ranking);
    if (const auto done = co_await std::move(step); !done)
      co_return failed_read(done.error());
  }
  co_return pause_ranking(call.asked, *std::move(ranking), open);
}

} // namespace jindou::actors::inspection
