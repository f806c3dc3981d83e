#include "actors/inspection/alerts/alert_table.hpp"

namespace jindou::actors::inspection {

namespace {

constexpr alert_row all_alert_rows[]{
#define JINDOU_PROBLEM(name, advice, ...)                                      \
  {name, alert_timing::at_once, 0, advice},
#define JINDOU_ALERT(id, ...) alert_rows::id,
#include "actors/inspection/alerts/alerts.def"
#undef JINDOU_ALERT
#undef JINDOU_PROBLEM
};

} // namespace

alert_row alert_row_of(std::string_view name) {
  for (const auto& x : all_alert_rows)
    if (x.name == name)
      return x;
  return {};
}

} // namespace jindou::actors::inspection
