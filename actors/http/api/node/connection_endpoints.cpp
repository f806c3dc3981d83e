#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/node/connection_list.hpp"
#include "actors/http/api/node/metrics_page.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/http/server/query.hpp"
#include "actors/sessions/session_table.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <set>

// The endpoints that list and close client connections, and that return node
// statistics in the format that v2's tools expect.

namespace jindou::actors::http {

namespace {

/// The number of other nodes' sessions that are copied at a time. Logins
/// reported by other nodes have to wait during each copy.
constexpr std::size_t remote_page_max = 1'024;

/// The time that `/connz` waits for the other members, as the shell does.
constexpr std::chrono::seconds members_time_max{2};

std::uint64_t unix_ms() {
  auto now = std::chrono::system_clock::now().time_since_epoch();
  return static_cast<std::uint64_t>(now / std::chrono::milliseconds{1});
}

bool is_known_node(const http_options& of, std::uint64_t id) {
  return id == 0 || id == of.own_id
         || (of.members && std::ranges::count(of.members(), id) > 0);
}

/// Asks the other members that `by` selects for their connections, and returns
/// the responses that arrive in time.
waiting<std::map<node_id, std::string>>
ask_members(http_call& call, const connections_request& by) {
  using namespace std::chrono_literals;
  const auto& of = call.options;
  std::map<node_id, std::string> out;
  if (!of.node.ask_member)
    co_return out;
  const auto line
    = std::string{connections_question}.append(call.request.query);
  std::map<node_id, member_response> open;
  for (auto node : of.members())
    if (node != of.own_id && (by.node == 0 || by.node == node))
      open[node] = of.node.ask_member(node, line);
  const auto end = std::chrono::steady_clock::now() + members_time_max;
  for (const auto& [node, poll] : open) {
    auto text = poll(false);
    while (!text) {
      co_await call.pause(2ms);
      text = poll(std::chrono::steady_clock::now() >= end);
    }
    out[node] = *std::move(text);
  }
  co_return out;
}

/// Adds the connections of the other members. For a member without a report, it
/// adds what presence knows.
void add_others(connection_list& to, const online_users& online,
                const std::map<node_id, std::string>& reports) {
  std::set<node_id> reported;
  for (const auto& [node, text] : reports)
    if (to.add_report(text))
      reported.insert(node);
  if (reported.size() == reports.size() && !reports.empty())
    return;
  for (auto page = online.page_of_others({}, remote_page_max); !page.empty();
       page = online.page_of_others(page.back(), remote_page_max))
    for (const auto& x : page)
      if (!reported.contains(x.device.node()))
        to.add_plain(x);
}

waiting<api_result> connz(http_call& call, std::monostate) {
  const auto& of = call.options;
  auto request = parse_connections(call.request.query, "limit");
  if (!is_known_node(of, request.node))
    co_return invalid_request("node_id names no node");
  auto reports = co_await ask_members(call, request);
  connection_list all{request};
  all.add_own(*of.node.sessions);
  add_others(all, of.node.online, reports);
  auto now = unix_ms();
  co_return http_answer{200,
                        json_object{}
                          .json("connections", all.page_json(now, of.own_id))
                          .text("now", time_text(now))
                          .number("total", all.total())
                          .number("offset", request.offset)
                          .number("limit", request.limit)
                          .end()};
}

void add_figures(const http_options& of, json_object& to) {
  auto process = read_process().value_or(process_figures{});
  auto age = std::max(
    static_cast<double>(unix_ms()) / 1'000 - process.start_seconds, 1.0);
  auto whole = [](double x) { return static_cast<std::uint64_t>(x); };
  auto sessions = of.node.sessions->session_count();
  to.number("connections", sessions)
    .number("user_handler_count", of.node.sessions->user_count())
    .number("user_handler_conn_count", sessions)
    .text("uptime", duration_text(whole(age)))
    .number("goroutine", 0)
    .number("mem", whole(process.resident_bytes))
    .number("cpu", whole(100 * process.cpu_seconds / age))
    .number("in_msgs", of.counters->value(counter::sends))
    .number("out_msgs", of.counters->value(counter::recvs))
    .number("in_bytes", of.counters->value(counter::bytes_in))
    .number("out_bytes", of.counters->value(counter::bytes_out))
    .number("slow_clients", of.counters->value(counter::slow_readers_closed))
    .number("retry_queue", 0);
}

json_response varz(http_call& call, std::monostate) {
  const auto& of = call.options;
  auto request = parse_connections(call.request.query, "conn_limit");
  if (request.node != 0 && request.node != of.own_id)
    co_return invalid_request("node_id names another node: ask that one");
  request.node = of.own_id;
  json_object out;
  out.text("server_id", std::to_string(of.own_id))
    .text("server_name", "jindou")
    .text("version", of.version);
  add_figures(of, out);
  out.text("tcp_addr", of.addresses.tcp)
    .text("ws_addr", of.addresses.ws)
    .text("wss_addr", of.addresses.wss)
    .text("manager_addr", of.config->monitor.addr)
    .number("manager_on", 0)
    .text("commit", "")
    .text("commit_date", "")
    .text("tree_state", "")
    .text("api_url", "http://" + of.config->http.addr)
    .text("manager_uid", of.config->http.manager_uid)
    .number("manager_token_on", of.manager_token.empty() ? 0 : 1);
  if (query_value(call.request.query, "show") == "conn") {
    connection_list own{request};
    own.add_own(*of.node.sessions);
    out.json("conns", own.page_json(unix_ms(), of.own_id));
  }
  co_return out.number("conversation_cache_count", 0).end();
}

/// Reports all optional features as disabled. The v2 web console requests this
/// before it offers them.
http_answer varz_setting(const http_context&) {
  return {200, R"({"logger":{"trace_on":0,"loki_on":0},)"
               R"("prometheus_on":0,"stress_on":0})"};
}

/// Closes one connection of a user, and succeeds if it does not exist. If the
/// request names no node, the id is searched on this node first and then on the
/// others.
waiting<result<void, api_error>>
end_connection(http_call& call, const connection_request& x, kick_request how) {
  if (!is_known_node(call.options, x.by_node))
    co_return invalid_request("op_node_id names no node");
  const auto& node = call.options.node;
  auto devices = node.online.devices(x.uid);
  auto named = std::ranges::find_if(devices, [&x](const online_device& one) {
    return shown_connection_id(one.connection) == x.shown_id
           && (x.node == 0 || x.node == one.node());
  });
  if (named != devices.end()) {
    how.uid = x.uid;
    how.connection = named->connection;
    const auto closed = call.expect<void>();
    call.writes.add();
    node.online.kick(std::move(how), closed.reply());
    auto done = co_await closed.one();
    if (!done)
      co_return error_of(done.error(), node);
  }
  co_return result<void, api_error>{};
}

auto kick_connection(http_call& call, const connection_request& x) {
  return end_connection(
    call, x,
    {.uid = {}, .text = "server kick", .linger = std::chrono::seconds{2}});
}

auto remove_connection(http_call& call, const connection_request& x) {
  return end_connection(call, x, {.uid = {}, .why = wire::reason::unknown});
}

} // namespace

std::span<const route> connection_routes() {
  static constexpr route rows[]{
    route::get("/varz", steps<parse_nothing, varz>),
    route::get("/varz/setting", varz_setting),
    route::get("/connz", steps<parse_nothing, connz>),
    route::write("/conn/kick",
                 steps<parse_connection, kick_connection, ok_json>),
    route::write("/conn/remove",
                 steps<parse_connection, remove_connection, ok_json>),
  };
  return rows;
}

} // namespace jindou::actors::http
