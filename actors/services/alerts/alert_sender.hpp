#pragma once

#include "actors/basics/http_client/response.hpp"
#include "actors/inspection/alerts/alert_feed.hpp"
#include "actors/services/supervision/service.hpp"
#include "messages/metrics/metrics.hpp"

#include <functional>
#include <memory>
#include <stop_token>
#include <string>
#include <vector>

namespace jindou::actors {

/// The service `alerts`. It posts the alerts that begin or end to
/// `alerts.webhook-url`. It needs neither the store nor another service, so
/// their failures do not delay an alert.
class alert_sender final : public service {
public:
  struct parts {
    inspection::alert_origin origin;
    /// A value of `alerts.webhook-format`.
    std::string format;
    /// The origin of the URL. The log must not show its path.
    std::string receiver;
    metrics_ptr stats;
    /// Returns the active alerts. It must not block.
    std::function<std::vector<inspection::alert>()> active;
    /// Posts a body, and blocks until the response or the stop.
    std::function<outbound::response(std::string, std::stop_token)> post;
    /// It outlives a restart, so that no alert is posted twice.
    std::shared_ptr<inspection::alert_feed> feed
      = std::make_shared<inspection::alert_feed>();
  };

  alert_sender(service_context& context, parts of);

  waiting<void> run() override;

private:
  std::int64_t now_ms() const;
  waiting<outbound::response> post(std::string body) const;
  void on_response(const outbound::response& x) const;

  service_context& context_;
  parts of_;
};

} // namespace jindou::actors
