#include "actors/http/api/client/openapi/client_openapi.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/node/metrics_page.hpp"
#include "actors/http/api/openapi.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/http/server/query.hpp"

namespace jindou::actors::http {

namespace {

std::string reason_json(std::string_view status, std::string_view name,
                        const std::string& reason,
                        const std::string& detail = {}) {
  json_object x;
  x.text("status", status).text(name, reason);
  if (!detail.empty())
    x.text("detail", detail);
  return x.end();
}

http_answer health(const http_call& call) {
  auto reason = call.options.node.healthy();
  if (!reason.empty())
    return {500, reason_json("error", "message", reason)};
  return {200, R"({"status":"ok"})"};
}

http_answer healthz(const http_call& call) {
  if (call.options.node.stalled())
    return {503, reason_json("error", "message", "scheduler-stalled")};
  return {200, R"({"status":"ok"})"};
}

http_answer readyz(const http_call& call) {
  auto reason = call.options.node.ready();
  if (!reason.empty())
    return {503, reason_json("not ready", "reason", reason,
                             call.options.node.lacks())};
  if (auto missing = call.options.node.missing(); !missing.empty())
    return {200, reason_json("ready", "missing", missing)};
  return {200, R"({"status":"ready"})"};
}

http_answer metrics_text(const http_call& call) {
  return {200, metrics_page(*call.options.counters),
          "text/plain; version=0.0.4; charset=utf-8"};
}

waiting<http_answer> backup_begin(http_call& call) {
  json_fields fields{call.request.body};
  auto dir = fields.text("dir", 4'095); // PATH_MAX
  if (!fields.good())
    return ready_answer(failure(fields.error().text));
  call.order = "back up to " + dir;
  auto why = call.options.node.begin_backup(dir);
  return ready_answer(why.empty() ? http_answer{200, ok_json()} : failure(why));
}

http_answer backup_state(const http_call& call) {
  return {200, call.options.node.backup_state()};
}

json_object addresses_json(const http_call& call) {
  const auto& here = call.options.addresses;
  auto intranet = query_value(call.request.query, "intranet") == "1";
  return json_object{}
    .text("tcp_addr", intranet ? here.intranet_tcp : here.tcp)
    .text("ws_addr", intranet ? "" : here.ws)
    .text("wss_addr", intranet ? "" : here.wss);
}

http_answer route_one(const http_call& call) {
  return {200, addresses_json(call).end()};
}

http_answer route_batch(const http_call& call) {
  auto uids = parse_body(parse_names, call.request.body);
  if (!uids)
    return failure(uids.error().text);
  auto all = addresses_json(call).array("uids", *uids, json_text).end();
  return {200, "[" + all + "]"};
}

http_answer openapi(const http_call&) {
  return {200, std::string{openapi_text()}};
}

http_answer client_openapi(const http_call&) {
  return {200, client_openapi_text()};
}

} // namespace

std::span<const route> state_routes() {
  static constexpr route rows[]{
    {"GET", "/health", at_once<health>, access::open},
    {"GET", "/healthz", at_once<healthz>, access::open_monitor},
    {"GET", "/readyz", at_once<readyz>, access::open_monitor},
    {"GET", "/metrics", at_once<metrics_text>, access::monitor},
    {"POST", "/backup", backup_begin, access::operation},
    {"GET", "/backup", at_once<backup_state>, access::operation},
    {"GET", "/route", at_once<route_one>, access::open},
    {"POST", "/route/batch", at_once<route_batch>},
    {"GET", "/docs/openapi.json", at_once<openapi>},
    {"GET", "/docs/client-openapi.json", at_once<client_openapi>},
  };
  return rows;
}

} // namespace jindou::actors::http
