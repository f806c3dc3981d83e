#include "actors/chat/reminders/service/rows/reminder_eraser.hpp"

#include <algorithm>

namespace jindou::actors::reminders {

using webhooks::backoff;

reminder_eraser::reminder_eraser(const webhooks::feed_services& services,
                                 const std::vector<log_cursor>& at_start)
    : services_(services),
      positions_(services, webhooks::hook::unread, at_start),
      left_(at_start.size()) {
  std::ranges::transform(at_start, left_.begin(), &log_cursor::group);
}

void reminder_eraser::step(bool stopping) {
  if (left_.empty())
    return positions_.step(stopping);
  if (stopping || erasing_ || !pause_.over(services_.steady_ms()))
    return;
  if (services_.peers_may_send(webhooks::hook::unread))
    return pause_.fail(services_.steady_ms(), backoff::of_receiver_ms);
  erasing_ = true;
  services_.loop->start(erase_page(left_.back()));
}

waiting<void> reminder_eraser::erase_page(group_id group) {
  node_call call{*services_.port, services_.loop};
  fetch_due_reminders query{group, UINT64_MAX};
  const auto found = co_await call.read(std::move(query));
  auto has_erased = false;
  if (found && !found->rows.empty()) {
    command::reminders_put put{.rows = {}, .ignores_versions = true};
    for (const auto& x : found->rows)
      if (put.rows.size() < command::reminders_put::rows_max)
        put.rows.push_back({x.uid, x.channel});
    const std::vector<command::any> commands{std::move(put)};
    const auto done = co_await call.propose(data_owner::group(group), commands);
    has_erased = done && done->front().changed != 0;
  }
  erasing_ = false;
  if (found && found->rows.empty())
    left_.pop_back();
  else if (!has_erased)
    pause_.fail(services_.steady_ms(), backoff::of_receiver_ms);
}

} // namespace jindou::actors::reminders
