#pragma once

#include "actors/inspection/table.hpp"

#include <string_view>

namespace jindou::actors::inspection {

/// Returns what an operator should do about an alert, or "" if it is unknown.
std::string_view advice_for(std::string_view alert);

/// Moves the rows with the same `alert` together, in the order of their first
/// rows. Adds one note for each of these groups, which says what to do.
void group_alerts(table& x);

} // namespace jindou::actors::inspection
