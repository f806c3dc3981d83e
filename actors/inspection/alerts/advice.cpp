#include "actors/inspection/alerts/advice.hpp"

#include "actors/inspection/alerts/alert_table.hpp"
#include "actors/inspection/port/merged_table.hpp"

#include <algorithm>

namespace jindou::actors::inspection {

std::string_view advice_for(std::string_view alert) {
  return alert_row_of(alert).advice;
}

void group_alerts(table& x) {
  for (auto rest = x.rows.begin(); rest != x.rows.end();) {
    const auto name = cell_in(x, *rest, "alert");
    rest = std::stable_partition(rest, x.rows.end(), [&](const auto& row) {
      return cell_in(x, row, "alert") == name;
    });
    if (const auto advice = advice_for(name); !advice.empty())
      x.notes.push_back((name + ": ").append(advice));
  }
}

} // namespace jindou::actors::inspection
