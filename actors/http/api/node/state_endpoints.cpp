#include "actors/http/api/client/openapi/client_openapi.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/node/metrics_page.hpp"
#include "actors/http/api/node/request_host.hpp"
#include "actors/http/api/openapi.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/http/server/browser_request.hpp"
#include "actors/http/server/query.hpp"
#include "messages/dialects.hpp"

namespace jindou::actors::http {

namespace {

std::string unhealthy_json(const std::string& message) {
  return json_object{}.text("status", "error").text("message", message).end();
}

http_answer health(const http_context& call) {
  auto reason = call.options.node.healthy();
  if (!reason.empty())
    return {500, unhealthy_json(reason)};
  return {200, R"({"status":"ok"})"};
}

http_answer healthz(const http_context& call) {
  if (!call.options.node.stalled())
    return {200, R"({"status":"ok"})"};
  auto cause = call.options.node.healthy();
  if (cause.find("hanging") == std::string::npos)
    cause = "scheduler-stalled";
  return {503, unhealthy_json(cause)};
}

http_answer readyz(const http_context& call) {
  const auto& node = call.options.node;
  const auto reason = node.ready();
  const auto is_ready = reason.empty();
  json_object x;
  x.text("status", is_ready ? "ready" : "not ready");
  if (!is_ready)
    x.text("reason", reason);
  if (auto more = is_ready ? node.missing() : node.lacks(); !more.empty())
    x.text(is_ready ? "missing" : "detail", more);
  x.json("ready", is_ready ? "true" : "false");
  return {is_ready ? 200U : 503U, x.end()};
}

http_answer metrics_text(const http_context& call) {
  return {200, metrics_page(*call.options.counters),
          "text/plain; version=0.0.4; charset=utf-8"};
}

std::string parse_backup_dir(json_fields& x) {
  return x.text("dir", 4'095); // PATH_MAX
}

json_response backup_begin(http_call& call, std::string dir) {
  call.order = "back up to " + dir;
  const auto replies = call.expect<std::string>();
  call.writes.add();
  call.options.node.begin_backup(dir, replies.reply());
  auto why_not = co_await replies.one();
  if (!why_not)
    co_return unavailable("the service `backups` did not respond");
  if (why_not->empty())
    co_return ok_json();
  // These two reasons pass without a change of the request.
  if (!why_not->ends_with(" is under way") && *why_not != "the node stops")
    co_return invalid_request(*std::move(why_not));
  call.writes.settle(errc::busy);
  co_return unavailable(*std::move(why_not));
}

http_answer backup_state(const http_context& call) {
  return {200, call.options.node.backup_state()};
}

/// Returns the address of a listener for `/route`. With the rule, the host of
/// the request stands in for a listener on all interfaces.
std::string routed_address(const http_context& call, const std::string& usual,
                           const std::string& listener,
                           const std::string& external) {
  const auto& config = *call.options.config;
  const auto& browser = call.request.browser;
  if (browser && has_rule(config, dialect_rule::route_has_request_host)
      && external.empty() && config.gateway.external_ip.empty()
      && (listener.starts_with("0.0.0.0:") || listener.starts_with("[::]:")))
    return with_request_host(usual, browser->host);
  return usual;
}

json_object addresses_json(const http_context& call) {
  const auto& here = call.options.addresses;
  auto intranet = query_flag(call.request.query, "intranet").value_or(false);
  const auto& x = call.options.config->gateway;
  auto tcp = routed_address(call, here.tcp, x.tcp_addr, x.external_tcp_addr);
  auto ws = routed_address(call, here.ws, x.ws_addr, x.external_ws_addr);
  return json_object{}
    .text("tcp_addr", intranet ? here.intranet_tcp : tcp)
    .text("ws_addr", intranet ? "" : ws)
    .text("wss_addr", intranet ? "" : here.wss);
}

constexpr auto other_route_text = "node_id names another node: ask that one";

/// v3 returns the addresses of that node, which this one does not know.
bool asks_for_other_route(const http_context& call) {
  for (auto name : {"node_id", "nodeId", "nodeID"})
    if (auto id = query_value(call.request.query, name).value_or("");
        !id.empty() && id != std::to_string(call.options.own_id))
      return true;
  return false;
}

http_answer route_one(const http_context& call) {
  if (asks_for_other_route(call))
    return plain_rejection(400, other_route_text);
  return {200, addresses_json(call).end()};
}

json_response route_batch(http_call& call, std::vector<std::string> uids) {
  if (asks_for_other_route(call))
    co_return invalid_request(other_route_text);
  co_return "[" + addresses_json(call).array("uids", uids, json_text).end()
    + "]";
}

http_answer openapi(const http_context&) {
  return {200, std::string{openapi_text()}};
}

http_answer client_openapi(const http_context&) {
  return {200, client_openapi_text()};
}

} // namespace

std::span<const route> state_routes() {
  static constexpr route rows[]{
    route::get("/health", health).open_to(access::open),
    route::get("/healthz", healthz).open_to(access::open_monitor),
    route::get("/readyz", readyz).open_to(access::open_monitor),
    route::get("/metrics", metrics_text).open_to(access::monitor),
    route::read("/backup", steps<parse_backup_dir, backup_begin>)
      .open_to(access::operation),
    route::get("/backup", backup_state).open_to(access::operation),
    route::get("/route", route_one)
      .open_to(access::open)
      .also_for_guests()
      .for_users(policy::action::own_data),
    route::read("/route/batch", steps<parse_names, route_batch>),
    route::get("/docs/openapi.json", openapi),
    route::get("/docs/client-openapi.json", client_openapi),
  };
  return rows;
}

} // namespace jindou::actors::http
