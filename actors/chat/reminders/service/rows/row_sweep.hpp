#pragma once

#include "actors/chat/reminders/service/reminder_services.hpp"
#include "actors/services/log_feeds/backoff.hpp"
#include "messages/chat/reminders/fetch_reminder_page.hpp"

#include <functional>
#include <map>

namespace jindou::actors::reminders {

/// Finds the rows that need `chat_reminder::repair`. Their due time can be far
/// ahead, so it reads all rows of a Raft group: when this node begins to lead
/// the group, and after the clock has been set back.
class row_sweep {
public:
  using found_fun = std::function<void(group_id, const std::string& uid)>;

  row_sweep(const reminder_services& services, found_fun on_found);

  /// Reads the next page, if one is left and `has_room` is true.
  void step(const std::vector<group_id>& groups, bool has_room);

private:
  void watch_clock();
  waiting<void> read_page(fetch_reminder_page query);

  const reminder_services& services_;
  found_fun on_found_;
  /// The next page of each group that has begun. It is empty after the last.
  std::map<group_id, std::optional<fetch_reminder_page>> next_;
  bool reading_ = false;
  webhooks::backoff pause_;
  /// The highest lead of the wall clock over the steady one since the last
  /// jump.
  std::optional<std::int64_t> clock_lead_ms_;
  /// When all groups begin again, on the steady clock.
  std::int64_t repeat_ms_ = INT64_MAX;
};

} // namespace jindou::actors::reminders
