#include "apps/bench/commands.hpp"

#include "apps/bench/brokers/broker_load.hpp"
#include "apps/bench/live/live_load.hpp"
#include "apps/bench/network/chat/chat.hpp"
#include "apps/bench/network/crowd.hpp"
#include "apps/bench/network/echo.hpp"
#include "apps/bench/network/fanout.hpp"
#include "apps/bench/network/history.hpp"
#include "apps/bench/network/idle.hpp"
#include "apps/bench/network/logins.hpp"
#include "apps/bench/network/pairs.hpp"
#include "apps/bench/options.hpp"
#include "apps/bench/outcome.hpp"
#include "apps/cli/words.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <fstream>
#include <iostream>
#include <map>
#include <memory>

namespace jindou::bench {

namespace {

void add_pairs_options(CLI::App& cmd, pairs_options& o) {
  cmd
    .add_option("--pairs", o.pairs,
                "Number of senders. Each has its own receiver")
    ->capture_default_str()
    ->check(CLI::Range(1, 10'000));
  cmd
    .add_option("--payload", o.payload_bytes,
                "Payload size in bytes, at least 24")
    ->capture_default_str()
    ->check(CLI::Range(24, 500'000));
  auto* window
    = cmd.add_option("--window", o.window,
                     "Maximum number of unacknowledged messages per sender");
  window->capture_default_str()->check(CLI::Range(1, 1'024));
  auto* rate = cmd.add_option("--rate", o.rate,
                              "Total messages per second, sent on schedule "
                              "even if the server is slow (open loop)");
  rate->excludes(window);
  cmd
    .add_flag("--half", o.half,
              "Afterwards, measure again at a fixed rate of half the measured "
              "throughput")
    ->excludes(rate);
  cmd.add_flag("--no-persist", o.no_persist,
               "Send messages that the server does not store");
  cmd.add_flag("--json-payload", o.json_payload,
               "Send JSON payloads, which the search index takes");
  cmd.add_flag("--no-encrypt", o.no_encrypt,
               "Fail unless the server runs with disable-encryption");
  cmd.add_option("--prefix", o.uid_prefix, "Prefix of all uids")
    ->capture_default_str();
  cmd.add_flag("--overload", o.overload,
               "Report rejected messages as a result instead of an error");
  cmd
    .add_option("--verify-every", o.verify_every,
                "Check msgKey and payload of every n-th message received")
    ->capture_default_str()
    ->check(CLI::Range(1, 1'000'000));
}

void add_pairs(CLI::App& app, int& code) {
  auto w = std::make_shared<words>();
  auto o = std::make_shared<pairs_options>();
  auto* cmd
    = app.add_subcommand("pairs", "Measure one-to-one messages: throughput, "
                                  "and latency to SENDACK and to RECV");
  add_server_options(*cmd, *w);
  add_plan_options(*cmd, *w);
  add_output_option(*cmd, *w);
  add_pairs_options(*cmd, *o);
  cmd->add_option_function<std::string>(
    "--receivers-addr",
    [o](const std::string& text) {
      if (o->receivers_server = client::parse_address(text);
          !o->receivers_server)
        throw CLI::ValidationError{
          "--receivers-addr must be an address such as 127.0.0.1:5120: "
          + text};
    },
    "Address of another cluster node, to which the receivers connect");
  on_run(
    *cmd, w, code,
    [w, o] {
      return complete(*w, o->server) + complete(*w, o->http)
             + complete(*w, o->when);
    },
    [o](std::string& fault) {
      fault = allow_sockets(2 * o->pairs);
      client::thread_kit kit;
      return fault.empty() ? run_pairs(kit, *o, fault) : report{};
    });
}

void add_echo(CLI::App& app, int& code) {
  auto w = std::make_shared<words>();
  auto o = std::make_shared<echo_options>();
  auto* cmd = app.add_subcommand(
    "echo", "Measure a plain echo server, as the upper limit of this machine");
  add_plan_options(*cmd, *w);
  add_output_option(*cmd, *w);
  cmd->add_option("--connections", o->connections, "Number of connections")
    ->capture_default_str()
    ->check(CLI::Range(1, 10'000));
  cmd->add_option("--bytes", o->bytes, "Payload size in bytes")
    ->capture_default_str()
    ->check(CLI::Range(1, 100'000));
  cmd
    ->add_option("--window", o->window,
                 "Maximum number of messages in flight per connection")
    ->capture_default_str()
    ->check(CLI::Range(1, 1'024));
  on_run(
    *cmd, w, code, [w, o] { return complete(*w, o->when); },
    [o](std::string& fault) {
      fault = allow_sockets(2 * o->connections);
      return fault.empty() ? run_echo(*o, fault) : report{};
    });
}

void add_idle(CLI::App& app, int& code) {
  auto w = std::make_shared<words>();
  auto o = std::make_shared<idle_options>();
  auto* cmd
    = app.add_subcommand("idle", "Measure the server's memory per idle user");
  add_server_options(*cmd, *w);
  add_output_option(*cmd, *w);
  cmd
    ->add_option("--users", o->users,
                 "Number of users whose memory is measured")
    ->capture_default_str()
    ->check(CLI::Range(1, 1'000'000));
  cmd
    ->add_option(
      "--before", o->before,
      "Number of extra users that log in before the first memory reading")
    ->capture_default_str();
  auto* pid = cmd->add_option("--pid", o->pid, "Process id of the server");
  auto* monitor
    = cmd->add_option("--monitor", w->monitor,
                      "Address of the server's /metrics, instead of --pid");
  monitor->excludes(pid);
  on_run(
    *cmd, w, code,
    [w, o] {
      auto bad = complete(*w, o->server) + complete(*w, o->http);
      if (!w->monitor.empty())
        if (o->monitor = client::parse_address(w->monitor); !o->monitor)
          bad += "--monitor must be an address such as 127.0.0.1:5300";
      if (o->pid == 0 && w->monitor.empty())
        bad += "give --pid or --monitor";
      return bad;
    },
    [o](std::string& fault) { return run_idle(*o, fault); });
}

void add_fanout(CLI::App& app, int& code) {
  auto w = std::make_shared<words>();
  auto o = std::make_shared<fanout_options>();
  auto* cmd = app.add_subcommand(
    "fanout", "Measure deliveries to a group whose members are all online");
  add_server_options(*cmd, *w);
  add_plan_options(*cmd, *w);
  add_output_option(*cmd, *w);
  cmd
    ->add_option("--receivers", o->receivers,
                 "Number of group members, not counting the sender")
    ->capture_default_str()
    ->check(CLI::Range(1, 100'000));
  cmd->add_option("--payload", o->payload_bytes, "Payload size in bytes")
    ->capture_default_str()
    ->check(CLI::Range(1, 500'000));
  cmd
    ->add_option(
      "--window", o->window,
      "Maximum number of messages that have not yet reached every member")
    ->capture_default_str()
    ->check(CLI::Range(1, 1'000));
  on_run(
    *cmd, w, code,
    [w, o] {
      return complete(*w, o->server) + complete(*w, o->http)
             + complete(*w, o->when);
    },
    [o](std::string& fault) { return run_fanout(*o, fault); });
}

void add_chat(CLI::App& app, int& code) {
  auto w = std::make_shared<words>();
  auto o = std::make_shared<chat_options>();
  auto* cmd = app.add_subcommand(
    "chat", "Measure the mixed load of a chat service, on an empty store");
  add_server_options(*cmd, *w);
  add_plan_options(*cmd, *w);
  add_output_option(*cmd, *w);
  cmd->option_defaults()->always_capture_default();
  cmd->add_option("--users", o->users, "Users online, a multiple of 100")
    ->check(CLI::Range(100, 1'000'000));
  cmd->add_option("--rate", o->rate, "Stored messages per second")
    ->check(CLI::Range(1, 1'000'000));
  cmd->add_option("--steps", o->steps,
                  "Maximum number of runs that search for the highest rate");
  cmd->add_option("--seed", o->seed, "Random seed of the load");
  cmd->add_flag("--without-large-groups", o->without_large_groups,
                "Send no messages to the groups of 1,000 members");
  cmd->add_flag("--only-one-to-one", o->only_one_to_one,
                "Send only one-to-one messages, and make no other calls");
  cmd->add_option("--pid", o->pid, "Process id of the server")->required();
  cmd->add_option("--monitor", w->monitor,
                  "Address of the server's /metrics, to wait for its webhooks");
  add_feature_options(*cmd, *o);
  add_peer_option(*cmd, *o);
  on_run(
    *cmd, w, code,
    [w, o] {
      if (w->http.empty() || o->users % 100 != 0 || !resident_bytes(o->pid))
        return std::string{"give --http, --users as a multiple of 100, and "
                           "the --pid of a running server"};
      if (o->monitor = client::parse_address(w->monitor);
          !o->monitor && !w->monitor.empty())
        return std::string{"--monitor must be an address"};
      return complete(*w, o->server) + complete(*w, o->http)
             + complete(*w, o->when);
    },
    [o](std::string& fault) { return run_chat(*o, fault); });
}

void add_history_options(CLI::App& cmd, history_options& o) {
  cmd
    .add_option("--channels", o.channels,
                "Number of channels that hold messages")
    ->capture_default_str()
    ->check(CLI::Range(1, 10'000'000));
  cmd.add_option("--messages", o.messages, "Number of messages per channel")
    ->capture_default_str()
    ->check(CLI::Range(1, 10'000));
  cmd.add_option("--payload", o.payload_bytes, "Payload size in bytes")
    ->capture_default_str()
    ->check(CLI::Range(1, 500'000));
  cmd.add_flag(
    "!--no-fill", o.fill,
    "Do not send the messages, because an earlier run has stored them");
  cmd
    .add_option("--connections", o.connections,
                "Number of HTTP connections that read")
    ->capture_default_str()
    ->check(CLI::Range(1, 1'000));
  cmd.add_option("--limit", o.limit, "Number of messages per read request")
    ->capture_default_str()
    ->check(CLI::Range(1, 10'000));
  cmd
    .add_option("--seed", o.seed,
                "Random seed for choosing the channels to read")
    ->capture_default_str();
}

void add_history(CLI::App& app, int& code) {
  auto w = std::make_shared<words>();
  auto o = std::make_shared<history_options>();
  auto* cmd = app.add_subcommand(
    "history", "Measure reading the newest messages of a channel over HTTP");
  cmd->footer("Example:\n  jindou-bench history --http 127.0.0.1:5001 \\\n"
              "    --manager-token-file data/manager.token");
  add_http_options(*cmd, *w);
  add_plan_options(*cmd, *w);
  add_output_option(*cmd, *w);
  add_history_options(*cmd, *o);
  on_run(
    *cmd, w, code,
    [w, o] {
      auto bad = complete(*w, o->http) + complete(*w, o->when);
      if (w->http.empty())
        bad += "give --http";
      return bad;
    },
    [o](std::string& fault) {
      fault = allow_sockets(o->connections);
      client::thread_kit kit;
      return fault.empty() ? run_history(kit, *o, fault) : report{};
    });
}

void add_broker_options(CLI::App& cmd, broker_options& o) {
  const std::map<std::string, broker> protocols{
    {"jindou", broker::jindou}, {"mqtt", broker::mqtt}, {"nats", broker::nats}};
  cmd
    .add_option("--protocol", o.link.protocol,
                "Protocol of the server: jindou, mqtt or nats")
    ->transform(CLI::CheckedTransformer{protocols})
    ->default_str("jindou");
  cmd
    .add_option("--label", o.label, "Label to use in the names of the results")
    ->capture_default_str();
  cmd
    .add_option("--pairs", o.pairs,
                "Number of senders. Each has its own receiver")
    ->capture_default_str()
    ->check(CLI::Range(1, 10'000));
  cmd
    .add_option("--receivers", o.receivers,
                "Use one sender with this many receivers, instead of --pairs")
    ->check(CLI::Range(1, 100'000));
  cmd
    .add_option("--window", o.window,
                "Maximum number of messages in flight per sender")
    ->capture_default_str()
    ->check(CLI::Range(1, 1'024));
  cmd.add_option("--payload", o.payload_bytes, "Payload size in bytes")
    ->capture_default_str()
    ->check(CLI::Range(24, 500'000));
  cmd.add_flag("--no-persist", o.link.no_persist,
               "Send messages that the server does not store (jindou only)");
  cmd.add_option(
    "--pid", o.pid,
    "Process id of the server, to report its CPU time per message");
}

void add_broker(CLI::App& app, int& code) {
  auto w = std::make_shared<words>();
  auto o = std::make_shared<broker_options>();
  auto* cmd = app.add_subcommand(
    "broker",
    "Run the same load against jindou, an MQTT broker or a NATS server");
  cmd->footer("Examples:\n"
              "  jindou-bench broker --protocol mqtt --addr 127.0.0.1:1883 \\\n"
              "    --label mosquitto --window 16\n"
              "  jindou-bench broker --protocol nats --addr 127.0.0.1:4222 \\\n"
              "    --label nats --receivers 1000");
  add_server_options(*cmd, *w);
  add_plan_options(*cmd, *w);
  add_output_option(*cmd, *w);
  add_broker_options(*cmd, *o);
  on_run(
    *cmd, w, code,
    [w, o] {
      return complete(*w, o->server) + complete(*w, o->http)
             + complete(*w, o->when);
    },
    [o](std::string& fault) { return run_broker(*o, fault); });
}

int summarize(const std::vector<std::string>& files, bool json) {
  std::vector<report> reports;
  for (auto& name : files) {
    std::ifstream in{name};
    report r;
    if (!from_json(nlohmann::json::parse(in, nullptr, false), r))
      return failed(name + " is not a report written by jindou-bench --json");
    auto same = [&r](const report& x) { return x.benchmark == r.benchmark; };
    auto i = std::find_if(reports.begin(), reports.end(), same);
    if (i == reports.end())
      reports.push_back(std::move(r));
    else
      append_runs(*i, r);
  }
  if (json)
    std::cout << summary_json(reports).dump(2) << std::endl;
  else
    std::cout << summary_table(reports) << std::flush;
  return exit_code::ok;
}

void add_summary(CLI::App& app, int& code) {
  auto w = std::make_shared<words>();
  auto files = std::make_shared<std::vector<std::string>>();
  auto* cmd
    = app.add_subcommand("summary", "Compare saved reports with the required "
                                    "minimums (floors) and the targets");
  add_output_option(*cmd, *w);
  cmd->add_option("files", *files, "Report files that were written with --json")
    ->required();
  cmd->callback([w, files, &code] { code = summarize(*files, w->json); });
}

} // namespace

void add_commands(CLI::App& app, int& code) {
  add_pairs(app, code);
  add_fanout(app, code);
  add_chat(app, code);
  add_live(app, code);
  add_idle(app, code);
  add_logins(app, code);
  add_history(app, code);
  add_broker(app, code);
  add_echo(app, code);
  add_summary(app, code);
}

} // namespace jindou::bench
