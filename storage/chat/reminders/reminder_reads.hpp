#pragma once

#include "messages/chat/reminders/fetch_due_reminders.hpp"
#include "messages/chat/reminders/fetch_reminder_page.hpp"
#include "storage/state/state.hpp"

#include <vector>

/// Responds to the queries for reminders.
namespace jindou::storage {

result<due_reminders> view_of(const fetch_due_reminders& what, state& of);
result<std::vector<keyed::reminder_row>>
view_of(const fetch_reminder_page& what, state& of);

} // namespace jindou::storage
