#include "actors/chat/history/inspection/found_rows.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/commands/cluster/member_commands.hpp"
#include "actors/inspection/port/merged_table.hpp"
#include "actors/inspection/stored/chat_question.hpp"
#include "actors/inspection/stored/social_commands.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "actors/inspection/user_events/event_commands.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/system/numbers.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <utility>

// An emoji can be any text. So no response has it, as none has a payload.

namespace jindou::actors::inspection {

namespace {

/// Reactions have no index by user. One command reads this many of a chat's
/// last reaction numbers, in steps of the largest page of the feed.
constexpr std::uint32_t searched_reactions_max = 5'000, reaction_step = 100;
constexpr std::uint32_t skipped_reactions_step = 500;

/// A deletion also deletes the reactions. So the response about a user lists
/// the deleted ones among this many of the last messages.
constexpr std::uint32_t searched_tombstones_max = 100;

/// Runs one `reactions` command.
class reaction_search {
public:
  reaction_search(shell_call& call, const chat_question& asked)
      : call_(call), asked_(asked), res_(table_of_chat(asked, "")) {
    res_.columns = {{"time", kind::time},
                    {"uid"},
                    {"seq", kind::number},
                    {"state"},
                    {"cause"},
                    {"call"}};
  }

  waiting<table> run() {
    auto e = errc::none;
    if (asked_.seq != 0)
      e = co_await add_of_message();
    else
      e = co_await add_newest();
    if (e == errc::none && !asked_.uid.empty())
      e = co_await add_deleted_messages();
    if (e != errc::none)
      co_return failed_read(e);
    if (!asked_.uid.empty())
      co_await add_rejected_calls();
    std::ranges::stable_sort(res_.rows, std::greater{}, [](const auto& row) {
      return parse_number<std::uint64_t>(row[0]).value_or(0);
    });
    res_.facts.push_back({"complete", yes_or_no(complete_)});
    add_stale_fact(res_, call_.stale());
    co_return std::move(res_);
  }

private:
  void add(const keyed::reaction_row& x) {
    // A row without a uid stands for erased users.
    if (x.uid.empty() || (!asked_.uid.empty() && x.uid != asked_.uid))
      return;
    const auto* state = x.seq <= asked_.hidden_to ? "message_hidden" : "set";
    res_.rows.push_back({unless_zero(x.time), x.uid, std::to_string(x.seq),
                         x.removed ? "unset" : state, "", ""});
  }

  waiting<errc> add_of_message() {
    using keyed::reaction_row;
    const auto& channel = asked_.channel;
    if (asked_.uid.empty()) {
      CO_TRY(all, co_await call_.list(
                    keyed::rows_with<reaction_row>(channel, asked_.seq)));
      complete_ = all.size() < fetch_rows::rows_max;
      for (const auto& x : all)
        add(x);
      co_return errc::none;
    }
    for (const auto removed : {false, true}) {
      CO_TRY(own, co_await call_.find<reaction_row>(channel, asked_.seq,
                                                    removed, asked_.uid));
      if (own)
        add(*own);
    }
    co_return errc::none;
  }

  /// Returns the highest reaction number from `last` down to `end` that can be
  /// the user's. The rows of the feed name their users, so this looks up no
  /// reaction and no message.
  waiting<result<std::uint32_t>> skip_other_users(std::uint32_t last,
                                                  std::uint32_t end) {
    using keyed::reaction_feed_row;
    while (last > end && !asked_.uid.empty()) {
      const auto after = last - std::min(last - end, skipped_reactions_step);
      auto range
        = keyed::rows_with<reaction_feed_row>(asked_.channel).after(after);
      CO_TRY(rows, co_await call_.list(std::move(range), last - after));
      const auto own = std::find_if(rows.rbegin(), rows.rend(), [&](auto& x) {
        return x.number <= last && x.uid == asked_.uid;
      });
      if (own != rows.rend())
        co_return own->number;
      last = after;
    }
    co_return last;
  }

  /// The feed is ascending, so this reads it in steps from its end.
  waiting<errc> add_newest() {
    fetch_reaction_feed query{asked_.channel, 0, 1, 0, {}};
    CO_TRY(first, co_await call_.read(query));
    query.limit = reaction_step;
    auto last = first.latest;
    const auto end = last - std::min(last, searched_reactions_max);
    while (last > end && res_.rows.size() < call_.asked.limit) {
      CO_TRY(from, co_await skip_other_users(last, end));
      if (last = from; last == end)
        break;
      query.after = last - std::min(last - end, reaction_step);
      CO_TRY(page, co_await call_.read(query));
      for (const auto& x : page.rows)
        if (x.number <= last)
          add(x);
      last = query.after;
    }
    complete_ = last == 0;
    co_return errc::none;
  }

  waiting<errc> add_deleted_messages() {
    history_range range{.channel = asked_.channel,
                        .first = std::max<message_seq>(asked_.seq, 1),
                        .last = asked_.seq,
                        .limit = searched_tombstones_max,
                        .with_deleted = true};
    CO_TRY(found, co_await read_what_fits(call_, range, read_applied));
    for (const auto& x : found.messages)
      if (x.deleted)
        res_.rows.push_back({unless_zero(x.updated), "", std::to_string(x.seq),
                             "message_deleted", "", ""});
    co_return errc::none;
  }

  waiting<void> add_rejected_calls() {
    request query;
    query.arguments = {"user:" + asked_.uid};
    query.options["event"] = "call_rejected";
    query.limit = browsed_rows_max;
    const auto events = co_await read_events(call_, query);
    for (const auto& row : events.rows) {
      const auto cell = [&](const char* x) { return cell_in(events, row, x); };
      // A call that has failed before its body was read names no channel.
      if (cell("call").starts_with("/reaction/set")
          && (cell("channel").empty()
              || cell("channel") == spell(asked_.channel)))
        res_.rows.push_back({cell("at"), asked_.uid, "", "rejected",
                             cell("cause"), cell("call")});
    }
    add_silent_of_events(res_, events);
  }

  shell_call& call_;
  const chat_question& asked_;
  table res_;
  /// False if older reactions were not read.
  bool complete_ = true;
};

waiting<table> run_reactions(shell_call& call, const chat_question& x) {
  reaction_search search{call, x};
  co_return co_await search.run();
}

} // namespace

void add_reactions_command(registry& to, const node_parts& of) {
  auto x = chat_command(of, "reactions", run_reactions);
  x.sentence = "List the newest reactions of a chat, or explain what became of "
               "those of a user";
  x.example = "reactions g1/2 u1";
  x.options = {{"seq", option::type::number, 1, UINT32_MAX,
                "Only the reactions to this message"}};
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
