#include "actors/chat/history/inspection/find_sent.hpp"

#include "actors/chat/history/inspection/found_rows.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/port/merged_table.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "actors/inspection/user_events/event_commands.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// The search reads at most 5,000 messages on each side of the time.
constexpr std::uint32_t sent_page_rows = 250;
constexpr int sent_pages_max = 20;

class sent_finder {
public:
  /// Units: `at` in milliseconds since 1970, `within` in milliseconds.
  sent_finder(shell_call& call, std::uint64_t at, std::uint64_t within)
      : call_(call),
        from_(read_uid(call.asked.arguments[0])),
        at_(at),
        within_(within) {
    // nop
  }

  waiting<table> run() {
    const auto channels = named_channels();
    for (const auto& x : channels)
      if (const auto e = co_await search(x); e != errc::none)
        co_return failed_read(e);
    request query;
    query.arguments = {"user:" + from_};
    query.options["event"] = "send_rejected";
    query.limit = rows_max;
    const auto events = co_await read_events(call_, query);
    for (const auto& row : events.rows)
      for (const auto& x : channels)
        if (cell_in(events, row, "channel") == spell(x))
          add(
            parse_number<std::uint64_t>(cell_in(events, row, "at")).value_or(0),
            found_rejection(events, row));
    auto res = nearest_first();
    add_silent_of_events(res, events);
    co_return res;
  }

private:
  /// The receiver can be a uid, the id of a group, or ID/TYPE.
  std::vector<channel_key> named_channels() const {
    const auto& to = call_.asked.options.at("to");
    std::vector<channel_key> res{
      {channel_type::person, person_channel_id(from_, read_uid(to))},
      {channel_type::group, to}};
    if (const auto named = read_channel_name(to, from_))
      res.push_back(*named);
    return res;
  }

  std::uint64_t distance_to(std::uint64_t time) const {
    return std::max(time, at_) - std::min(time, at_);
  }

  void add(std::uint64_t time, found_row row) {
    if (distance_to(time) <= within_)
      by_distance_.emplace(distance_to(time), std::move(row));
  }

  /// Finds the first message from `at_` on with a binary search, and reads the
  /// messages on both sides of it.
  waiting<errc> search(const channel_key& channel) {
    history_range range{channel, 1, 0, 1, history_range::order::oldest};
    range.with_deleted = true;
    message_seq low = 1;
    for (message_seq end = INT64_MAX; low < end;
         range.first = low + ((end - low) / 2)) {
      CO_TRY(x, co_await read_applied(call_, range));
      end = std::min(end, x.last_seq + 1);
      if (!x.messages.empty() && x.messages.front().time < at_)
        low = x.messages.front().seq + 1;
      else
        end = range.first;
    }
    range.first = low;
    range.limit = sent_page_rows;
    if (const auto e = co_await collect(range); e != errc::none || low == 1)
      co_return e;
    range.first = 1;
    range.last = low - 1;
    range.which = history_range::order::newest;
    co_return co_await collect(range);
  }

  /// Reads pages, each further from `at_` than the one before.
  waiting<errc> collect(history_range range) {
    const auto backward = range.which == history_range::order::newest;
    const auto enough = by_distance_.size() + call_.asked.limit;
    for (int page = 0; page < sent_pages_max; ++page) {
      CO_TRY(x, co_await read_what_fits(call_, range, read_applied));
      if (x.messages.empty())
        co_return errc::none;
      const auto& furthest = add_page(range.channel, x.messages, backward);
      if (backward)
        range.last = furthest.seq - 1;
      else
        range.first = furthest.seq + 1;
      if (distance_to(furthest.time) > within_ || by_distance_.size() >= enough
          || (backward && range.last == 0))
        co_return errc::none;
    }
    complete_ = false;
    co_return errc::none;
  }

  /// Returns the message that is furthest from `at_`.
  const stored_message& add_page(const channel_key& channel,
                                 std::vector<stored_message>& all,
                                 bool backward) {
    if (backward)
      std::ranges::reverse(all);
    for (const auto& x : all)
      if (x.body.from_uid == from_)
        add(x.time, found_message(channel, x));
    return all.back();
  }

  table nearest_first() {
    table res;
    res.facts = {{"complete", complete_ ? "yes" : "no"}};
    res.columns = found_columns();
    for (auto& [distance, row] : by_distance_)
      if (res.rows.size() < call_.asked.limit)
        res.rows.push_back(std::move(row));
    if (!complete_)
      res.notes.emplace_back("The channel has too many messages to read them "
                             "all. Give a more exact time with --at.");
    add_stale_fact(res, call_.stale());
    return res;
  }

  shell_call& call_;
  std::string from_;
  std::uint64_t at_;
  std::uint64_t within_;
  bool complete_ = true;
  std::multimap<std::uint64_t, found_row> by_distance_;
};

} // namespace

waiting<table> find_sent(shell_call& call) {
  const auto& given = call.asked.options;
  const auto has_time = given.contains("at");
  if (!given.contains("to") || given.contains("after")
      || (given.contains("within") && !has_time)
      || read_uid(call.asked.arguments[0]).empty())
    co_return ended(outcome::usage, "usage: find SENDER --to RECEIVER "
                                    "[--at TIME [--within DURATION]]");
  const auto at = has_time ? ms_or_moment_in(given.at("at")) : INT64_MAX;
  if (!at)
    co_return ended(outcome::usage, "--at must be a time with a zone, such as "
                                    "2026-03-01T14:30+08:00");
  const auto within
    = has_time ? whole_ms(call.asked.time("within", std::chrono::hours{1}))
               : INT64_MAX;
  sent_finder x{call, *at, static_cast<std::uint64_t>(within)};
  co_return co_await x.run();
}

} // namespace jindou::actors::inspection
