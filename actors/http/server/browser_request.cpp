// The parts of a connection that only pages and scripts for browsers need.

#include "actors/http/server/browser_request.hpp"

#include "actors/http/server/http_connection.hpp"

namespace jindou::actors::http {

std::shared_ptr<const browser_request> http_connection::browser_part() const {
  const auto& head = parser_->get();
  error_code closed;
  return std::make_shared<browser_request>(browser_request{
    .host = head["Host"],
    .origin = head["Origin"],
    .fetch_site = head["Sec-Fetch-Site"],
    .content_type = head["Content-Type"],
    .cookie = head["Cookie"],
    .authorization = head["Authorization"],
    .csrf_token = head["X-CSRF-Token"],
    .forwarded_proto = head["X-Forwarded-Proto"],
    .client = shared_.client_of(peer_, forwarded_),
    .local = socket_.local_endpoint(closed).address().to_string(),
    .accept_encoding = head["Accept-Encoding"],
    .if_none_match = head["If-None-Match"],
  });
}

/// Idle browsers get at most a quarter of the port, so that they do not
/// displace the connections of probes and of Prometheus.
bool http_connection::keep_for_browser() {
  const auto most = shared_.options.monitor_connections_max / 4;
  if (!kept_for_browser_ && shared_.browser_connections < most) {
    kept_for_browser_ = true;
    ++shared_.browser_connections;
  }
  return kept_for_browser_;
}

} // namespace jindou::actors::http
