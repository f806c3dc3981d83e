#include "apps/node/monitoring/alert_wiring.hpp"

#include "actors/basics/http_client/blocking_client.hpp"
#include "actors/basics/steady_ms.hpp"
#include "actors/chat/files/inspection/file_alerts.hpp"
#include "actors/inspection/alerts/cluster/cluster_copy.hpp"
#include "actors/inspection/alerts/disk_alerts.hpp"
#include "actors/inspection/alerts/hang_alerts.hpp"
#include "actors/inspection/alerts/offsite_alerts.hpp"
#include "actors/inspection/alerts/service_alerts.hpp"
#include "actors/inspection/alerts/setup_alerts.hpp"
#include "actors/services/alerts/alert_sender.hpp"
#include "actors/services/supervision/service_host.hpp"
#include "messages/system/time.hpp"
#include "storage/store_health.hpp"

#include <array>
#include <chrono>
#include <string>
#include <unistd.h>
#include <utility>

namespace jindou::app {

namespace {

constexpr std::int64_t alert_post_ms_max = 10'000;

std::string own_host_name() {
  std::array<char, 256> name{};
  gethostname(name.data(), name.size() - 1);
  return name.data();
}

configs::config_error wrong_alert_option(const std::string& key,
                                         std::string_view text) {
  return {.key = key, .text = (key + ' ').append(text)};
}

} // namespace

result<actors::outbound::http_request, configs::config_error>
alert_request_of(const option_values& x) {
  actors::outbound::http_request res;
  if (x.alerts.webhook_url.empty())
    return res;
  const auto to = actors::outbound::parse_url(x.alerts.webhook_url);
  if (!to)
    return wrong_alert_option("alerts.webhook-url", to.error());
  res.to = *to;
  res.headers = {"Content-Type: application/json"};
  if (x.alerts.proxy.empty())
    return res;
  const auto proxy = actors::outbound::parse_url(x.alerts.proxy);
  if (!proxy || proxy->tls)
    return wrong_alert_option("alerts.proxy", proxy ? "must begin with http://"
                                                    : proxy.error());
  res.proxy = *proxy;
  return res;
}

void add_upkeep_alerts(actors::inspection::watch& to,
                       const option_values& chosen, const local_replicas& of,
                       std::shared_ptr<const backup_status> upkeep) {
  to.add_rules([host = of.host()] {
    return actors::inspection::differing_options(*host->snapshot());
  });
  to.add_rules([free_min = chosen.storage.free_bytes_min,
                health = of.shared_health(), upkeep] {
    return actors::inspection::filling_disk(
      health->free_bytes + health->reusable_bytes, free_min,
      upkeep->last().disk_bytes);
  });
  to.add_rules([upkeep] {
    return actors::inspection::offsite_alerts(upkeep->offsite(),
                                              machine_clock_ms());
  });
  to.add_rules([host = of.host()] {
    return actors::inspection::gone_offsite_member(*host->snapshot());
  });
  to.add_rules([from = std::move(upkeep)] {
    return actors::inspection::failed_backup_command(
      from->last().command_fault);
  });
}

void add_file_alerts(actors::inspection::watch& to,
                     std::shared_ptr<const file_status> of) {
  to.add_rules(
    [from = std::move(of)] { return actors::inspection::file_alerts(*from); });
}

void add_service_alerts(actors::inspection::watch& to,
                        actors::service_reports of) {
  to.add_rules([reports = std::move(of)] {
    return actors::inspection::service_alerts(reports());
  });
}

void add_hang_alerts(actors::inspection::watch& to, const local_replicas& of) {
  to.add_rules([from = of.hangs()] {
    const auto report = from->last();
    std::vector<actors::inspection::alert> res;
    for (const auto& x : report->parts)
      if (x.hanging.count() > 0)
        res.push_back(actors::inspection::hanging_part(x.name, x.hanging));
    return res;
  });
}

std::vector<actors::inspection::alert>
alerts_to_post(const actors::inspection::watch& rules,
               const local_replicas& of) {
  const auto now_ms = std::chrono::system_clock::now().time_since_epoch()
                      / std::chrono::milliseconds{1};
  std::vector<actors::inspection::alert> res;
  if (of.health().no_space)
    res.push_back({"DiskFull", "store", "the node rejects messages", now_ms});
  if (const auto n = of.condition().damaged_groups().size(); n != 0)
    res.push_back({"GroupsDamaged", "store",
                   "quarantined Raft groups: " + std::to_string(n), now_ms});
  const auto report = rules.last();
  res.insert(res.end(), report->alerts.begin(), report->alerts.end());
  return res;
}

void add_alert_sender(
  actors::service_host& to, const option_values& chosen, metrics_ptr stats,
  std::function<std::vector<actors::inspection::alert>()> active) {
  const auto request = alert_request_of(chosen);
  if (!request)
    return;
  auto post
    = [client = std::make_shared<actors::outbound::blocking_client>(),
       empty = *request](std::string body, const std::stop_token& stop) {
        auto x = empty;
        x.body = std::move(body);
        x.deadline_ms = actors::steady_ms() + alert_post_ms_max;
        return client->exchange(x, stop);
      };
  to.add<actors::alert_sender>(
    actors::service_id::alerts,
    actors::alert_sender::parts{{chosen.node.id, own_host_name()},
                                chosen.alerts.webhook_format,
                                request->to.origin(),
                                std::move(stats),
                                std::move(active),
                                std::move(post)});
}

} // namespace jindou::app
