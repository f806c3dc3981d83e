#include "apps/node/monitoring/busy_wiring.hpp"

#include "apps/node/replicas/applier_router.hpp"
#include "messages/scheduling/scheduler.hpp"

#include <string>
#include <utility>

namespace jindou::app {

namespace {

using actors::inspection::serial_part;

void add_http_parts(std::vector<serial_part>& to, const loop_times& x) {
  const auto add_each = [&to](const std::string& name, const auto& all) {
    for (std::size_t i = 0; i < all.size(); ++i)
      to.push_back({name + std::to_string(i + 1) + "-cpu", all[i]});
  };
  add_each("client-api-", x.client_api);
  to.push_back({"manager-api-cpu", x.manager_api});
  to.push_back({"webhook-http-cpu", x.webhooks});
  add_each("push-http-", x.pushes);
}

/// The watch and the services hold the metrics, so these must hold neither.
void add_busy_gauges(metrics& to, const std::vector<serial_part>& parts,
                     const std::weak_ptr<actors::inspection::watch>& watching) {
  for (std::size_t i = 0; i < parts.size(); ++i)
    to.gauge(
      "jindou_busy_ratio",
      "Share of the last minute, from 0 to 1, for which a part has "
      "worked that can use only one core. The label part is "
      "io-thread-N, raft-host, applier, applier-N, log-writer, log-writer-cpu, "
      "service-NAME, client-api-N-cpu, manager-api-cpu, webhook-http-cpu "
      "or push-http-N-cpu. A name with -cpu counts only processor time.",
      "part=\"" + parts[i].name + '"', [watching, i] {
        const auto of = watching.lock();
        const auto report = of ? of->last() : nullptr;
        return report && i < report->busy.size() ? report->busy[i].minute : 0.0;
      });
  for (const auto& x : parts)
    to.gauge("jindou_busy_seconds_total",
             "Time for which a part has worked. The label part is that of "
             "jindou_busy_ratio.",
             "part=\"" + x.name + '"', [weak = std::weak_ptr{x.time}] {
               const auto time = weak.lock();
               return time
                        ? std::chrono::duration<double>{time->total()}.count()
                        : 0.0;
             });
}

} // namespace

/// The log writer begins its next commit as soon as the last one has ended, so
/// it is always busy under an ordinary load. Larger batches then share an
/// fsync. Only its processor time sets a limit.
std::vector<serial_part> store_parts(caf::actor_system& system,
                                     std::size_t appliers) {
  const auto x = scheduling::service_times_of(system);
  std::vector<serial_part> res{{"raft-host", {x, &x->raft_host}}};
  for (std::size_t i = 0; i < appliers; ++i)
    res.push_back({applier_name(i), {x, &x->appliers.at(i)}});
  res.push_back({"log-writer", {x, &x->log_writer}, false});
  res.push_back({"log-writer-cpu", {x, &x->log_writer_processor}});
  return res;
}

void add_busy_shares(const std::shared_ptr<actors::inspection::watch>& to,
                     metrics& stats, const std::vector<serial_part>& store,
                     const actors::service_host& services,
                     const loop_times& loops) {
  std::vector<serial_part> parts;
  parts.reserve(loops.gateway.size());
  for (const auto& x : loops.gateway)
    parts.push_back({"io-thread-" + std::to_string(parts.size() + 1), x});
  parts.insert(parts.end(), store.begin(), store.end());
  for (const auto& x : actors::service_table)
    parts.push_back(
      {"service-" + std::string{x.name}, services.busy_time_of(x.id)});
  add_http_parts(parts, loops);
  add_busy_gauges(stats, parts, to);
  to->measure_busy(std::move(parts));
}

} // namespace jindou::app
