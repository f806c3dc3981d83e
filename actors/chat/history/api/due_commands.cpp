#include "actors/chat/history/api/due_commands.hpp"

#include <algorithm>

namespace jindou::actors::http {

namespace {

// A command from before feature level 4 has no version, so its time decides.

bool is_before_period(const stored_message& x,
                      const keyed::membership_row& period) {
  const auto version = x.body.list_version;
  return period.from_version != 0
         && (version != 0 ? version < period.from_version
                          : x.time < period.joined_at_ms);
}

bool is_after_period(const stored_message& x,
                     const keyed::membership_row& period) {
  const auto version = x.body.list_version;
  return period.has_ended()
         && (version != 0 ? version >= period.to_version
                          : x.time >= period.left_at_ms);
}

} // namespace

bool due_commands::is_after_end(const stored_message& x) const {
  return !periods.empty() && is_after_period(x, periods.back());
}

bool due_commands::contains(const stored_message& x) const {
  if (std::ranges::any_of(acknowledged, [&x](const auto& run) {
        return run.first_seq <= x.seq && x.seq <= run.last_seq;
      }))
    return false;
  if (periods.empty())
    return may_read;
  return std::ranges::any_of(periods, [&x](const auto& period) {
    return !is_before_period(x, period) && !is_after_period(x, period);
  });
}

} // namespace jindou::actors::http
