#include "actors/chat/reminders/service/rows/row_sweep.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::reminders {

namespace {

/// A write that has begun before a jump of the clock has ended after this time.
constexpr std::int64_t second_sweep_ms = 60'000;

} // namespace

row_sweep::row_sweep(const reminder_services& services, found_fun on_found)
    : services_(services), on_found_(std::move(on_found)) {
  // nop
}

void row_sweep::step(const std::vector<group_id>& groups, bool has_room) {
  const auto& feeds = services_.feeds;
  std::erase_if(next_, [&](const auto& x) { return !feeds.leads(x.first); });
  if (reading_)
    return;
  watch_clock();
  if (!has_room || !pause_.over(feeds.steady_ms()))
    return;
  for (const auto group : groups) {
    if (!feeds.leads(group))
      continue;
    const auto& page
      = next_.try_emplace(group, fetch_reminder_page{group}).first->second;
    if (page) {
      reading_ = true;
      return feeds.loop->start(read_page(*page));
    }
  }
}

void row_sweep::watch_clock() {
  const auto steady_ms = services_.feeds.steady_ms();
  const auto lead_ms = services_.feeds.now_ms() - steady_ms;
  const auto highest_ms = std::max(lead_ms, clock_lead_ms_.value_or(lead_ms));
  const auto has_jumped = highest_ms - lead_ms > clock_slack_ms;
  clock_lead_ms_ = has_jumped ? lead_ms : highest_ms;
  if (!has_jumped && steady_ms < repeat_ms_)
    return;
  repeat_ms_ = has_jumped ? steady_ms + second_sweep_ms : INT64_MAX;
  next_.clear();
}

waiting<void> row_sweep::read_page(fetch_reminder_page query) {
  const auto group = query.group;
  auto call = services_.call();
  const auto rows = co_await call.read(std::move(query));
  reading_ = false;
  if (!rows)
    co_return pause_.fail(services_.feeds.steady_ms(),
                          webhooks::backoff::of_report_ms);
  const auto page = next_.find(group);
  if (page == next_.end())
    co_return;
  pause_ = {};
  if (rows->size() < fetch_reminder_page::rows_max)
    page->second.reset();
  else
    page->second = {group, rows->back().uid, rows->back().channel};
  for (const auto& x : *rows)
    if (chat_reminder{x}.repair(services_.time()))
      on_found_(group, x.uid);
}

} // namespace jindou::actors::reminders
