#include "apps/bench/options.hpp"

#include "apps/bench/network/idle.hpp"
#include "apps/cli/words.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>

#include <sstream>

namespace jindou::bench {

void add_output_option(CLI::App& to, words& w) {
  to.add_flag("--json", w.json, "Print one JSON object instead of a table");
}

void add_server_options(CLI::App& to, words& w) {
  to.add_option("--addr", w.server,
                "TCP address at which the server accepts clients")
    ->capture_default_str();
  add_http_options(to, w);
}

void add_http_options(CLI::App& to, words& w) {
  to.add_option("--http", w.http,
                "Address of the HTTP API, which is used to set the users' "
                "tokens. Without it, users log in without a token");
  to.add_option("--manager-token-file", w.token_file,
                "File that holds the manager token for --http");
}

void add_plan_options(CLI::App& to, words& w) {
  to.add_option("--warmup", w.warmup,
                "Duration of the warm-up before the first run")
    ->capture_default_str();
  to.add_option("--duration", w.duration, "Duration of one run")
    ->capture_default_str();
  to.add_option(
      "--drain-max", w.drain_max,
      "Maximum time to wait for outstanding responses after the last run")
    ->capture_default_str();
  to.add_option("--runs", w.runs, "Number of runs")
    ->capture_default_str()
    ->check(CLI::Range(1, 1'000));
}

void add_peer_option(CLI::App& to, chat_options& o) {
  to.add_option_function<std::vector<std::string>>(
    "--peer",
    [&o](const std::vector<std::string>& all) {
      for (const auto& text : all) {
        std::istringstream parts{text};
        int pid = 0;
        std::string addr;
        std::string api;
        parts >> pid >> addr >> api;
        const auto server = client::parse_address(addr);
        const auto api_server = client::parse_address(api);
        if (!server || !api_server || !resident_bytes(pid))
          throw CLI::ValidationError{
            "--peer must have the id of a running process and two addresses: "
            + text};
        o.peers.push_back({pid, *server, {api, *api_server, {}}});
      }
    },
    "Another node of the cluster, as \"PID ADDR CLIENT-API\". The users are "
    "spread over all nodes, and their costs are summed");
}

void add_feature_options(CLI::App& to, chat_options& o) {
  auto* api = to.add_option_function<std::string>(
    "--client-api",
    [&o](const std::string& text) {
      const auto address = client::parse_address(text);
      if (!address)
        throw CLI::ValidationError{"--client-api must be an address: " + text};
      o.client_api = {text, *address, {}};
    },
    "Address of the server's client API");
  to.add_option("--marks", o.marked_members_max,
                "The receivers in chats of up to this many members report "
                "reading every 2 s")
    ->needs(api);
  to.add_flag("--reactions", o.reactions, "One message in 20 gets a reaction")
    ->needs(api);
  to.add_flag("--watching", o.watching, "Every user watches 20 others")
    ->needs(api);
  to.add_option_function<std::string>(
      "--secret-file",
      [&o](const std::string& file) {
        std::string fault;
        if (o.http.jwt_secret = read_jwt_secret(file, fault); !fault.empty())
          throw CLI::ValidationError{fault};
      },
      "The server's jwt.secret-file. The users then behave as @jindou/client "
      "does, and --addr must be the WebSocket address")
    ->needs(api);
  to.add_flag("--store", o.store,
              "Measure the growth of the store, once its log is trimmed")
    ->needs("--monitor");
}

std::string complete(const words& w, client::endpoint& server) {
  auto found = client::parse_address(w.server);
  if (!found)
    return "--addr must be an address such as 127.0.0.1:5100: " + w.server;
  server = *found;
  return {};
}

std::string complete(const words& w, http_access& access) {
  if (w.http.empty())
    return {};
  auto found = client::parse_address(w.http);
  if (!found)
    return "--http must be an address such as 127.0.0.1:5001: " + w.http;
  access.address = w.http;
  access.server = *found;
  if (w.token_file.empty())
    return {};
  access.manager_token = client::read_token(w.token_file).value_or("");
  if (access.manager_token.empty())
    return "cannot read a token from " + w.token_file;
  return {};
}

std::string complete(const words& w, plan& when) {
  auto warmup = client::parse_duration(w.warmup);
  auto duration = client::parse_duration(w.duration);
  auto drain_max = client::parse_duration(w.drain_max);
  if (!warmup || !duration || duration->count() == 0 || !drain_max)
    return "--warmup, --duration and --drain-max must be durations such as 10s";
  when.drain_max = *drain_max;
  when.warmup = *warmup;
  when.duration = *duration;
  when.runs = w.runs;
  return {};
}

} // namespace jindou::bench
