#include "apps/node/monitoring/service_gauges.hpp"

#include <atomic>
#include <cstddef>
#include <memory>
#include <string>
#include <utility>

namespace jindou::app {

namespace {

struct service_gauge {
  const char* name;
  const char* help;
  double (*read)(const actors::service_report&);
};

constexpr service_gauge service_gauges[]{
  {"jindou_service_on",
   "1 if the options of this node need a background service. Otherwise 0.",
   [](const actors::service_report& x) {
     return x.state != actors::service_state::off ? 1.0 : 0.0;
   }},
  {"jindou_service_up",
   "1 while a background service is running and not stuck. Otherwise 0.",
   [](const actors::service_report& x) {
     return x.state == actors::service_state::running ? 1.0 : 0.0;
   }},
  {"jindou_service_stuck",
   "1 while one step of a background service exceeds its time limit. "
   "Otherwise 0.",
   [](const actors::service_report& x) {
     return x.state == actors::service_state::stuck ? 1.0 : 0.0;
   }},
  {"jindou_service_failed_recently",
   "1 for 10 minutes after a background service has failed. Otherwise 0.",
   [](const actors::service_report& x) {
     return x.failed_recently ? 1.0 : 0.0;
   }},
  {"jindou_service_backlog",
   "Number of requests and other items of work that wait for a background "
   "service.",
   [](const actors::service_report& x) {
     return static_cast<double>(x.backlog);
   }},
  {"jindou_service_restarts_total",
   "Restarts of a background service after a failure.",
   [](const actors::service_report& x) {
     return static_cast<double>(x.restarts);
   }},
  {"jindou_service_last_success_timestamp_seconds",
   "The time in seconds since 1970 at which a background service last "
   "completed a piece of work. 0 if it has had none since the node started.",
   [](const actors::service_report& x) {
     return static_cast<double>(x.last_success_ms) / 1'000;
   }},
};

} // namespace

/// The label is not called `service`, because Prometheus in Kubernetes gives
/// each target a label of that name. A scrape reads the gauges in this order,
/// so the first one builds the reports for all.
void add_service_gauges(metrics& to, const actors::service_reports& reports) {
  using report_list = const std::vector<actors::service_report>;
  const auto latest
    = std::make_shared<std::atomic<std::shared_ptr<report_list>>>();
  auto is_first = true;
  for (const auto& gauge : service_gauges)
    for (const auto& row : actors::service_table)
      to.gauge(gauge.name, gauge.help, "name=\"" + std::string{row.name} + '"',
               [reports, latest, builds = std::exchange(is_first, false),
                read = gauge.read, id = row.id] {
                 if (builds)
                   *latest = std::make_shared<report_list>(reports());
                 return read(latest->load()->at(static_cast<std::size_t>(id)));
               });
}

} // namespace jindou::app
