#pragma once

#include "actors/chat/reminders/service/reminder_services.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace jindou::actors::reminders {

/// The libraries look for this text in the response of `settle`.
constexpr auto reminder_time_cause = "the time of a reminder";

/// Returns what a chat of these Raft groups waits for that is due by `until_ms`
/// and can cause a request, or "". A chat in its day of silence is checked
/// again and again, so its due time alone says nothing. This writes nothing.
waiting<std::string> find_coming_reminder(const reminder_services& services,
                                          std::vector<group_id> groups,
                                          std::int64_t until_ms);

} // namespace jindou::actors::reminders
