#include "actors/chat/reminders/service/coming_reminders.hpp"

#include "actors/chat/reminders/service/rows/reminder_reads.hpp"
#include "messages/chat/reminders/fetch_reminder_page.hpp"

#include <ranges>
#include <utility>

namespace jindou::actors::reminders {

namespace {

/// `settle` has 4 seconds. After this time, the unseen chats count as coming.
constexpr std::int64_t coming_search_ms_max = 2'000;

waiting<std::string> cause_of_due_chat(const reminder_services& services,
                                       chat_reminder x) {
  if (!x.request_id().empty())
    co_return webhooks::retry_of(webhooks::hook::unread);
  if (x.reported_seq() == 0)
    co_return reminder_time_cause;
  auto call = services.call();
  const check_terms terms{services.feeds.now_ms(),
                          services.feeds.config->push.members_max,
                          services.replies.get()};
  const auto found = co_await check_with_report(call, x, terms);
  if (!found)
    co_return reminder_time_cause;
  x.review(*found, services.time());
  co_return x.is_silent(*found) ? "" : reminder_time_cause;
}

struct search_times {
  /// Reminders that are due later do not count.
  std::int64_t until_ms;
  /// The end of the search, on the steady clock.
  std::int64_t end_ms;
};

waiting<std::string> cause_in_group(const reminder_services& services,
                                    group_id group, search_times times) {
  for (fetch_reminder_page page{group};;) {
    auto call = services.call();
    const auto rows = co_await call.read(page);
    if (!rows || services.feeds.steady_ms() > times.end_ms)
      co_return reminder_time_cause;
    const auto is_due = [&times](const auto& row) {
      return std::cmp_less_equal(row.due_ms, times.until_ms);
    };
    for (const auto& row : *rows | std::views::filter(is_due)) {
      if (services.feeds.steady_ms() > times.end_ms)
        co_return reminder_time_cause;
      if (auto res = co_await cause_of_due_chat(services, chat_reminder{row});
          !res.empty())
        co_return res;
    }
    if (rows->size() < fetch_reminder_page::rows_max)
      co_return "";
    page = {group, rows->back().uid, rows->back().channel};
  }
}

} // namespace

waiting<std::string> find_coming_reminder(const reminder_services& services,
                                          std::vector<group_id> groups,
                                          std::int64_t until_ms) {
  const search_times times{until_ms,
                           services.feeds.steady_ms() + coming_search_ms_max};
  for (const auto group : groups)
    if (auto res = co_await cause_in_group(services, group, times);
        !res.empty())
      co_return res;
  co_return "";
}

} // namespace jindou::actors::reminders
