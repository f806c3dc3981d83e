#include "apps/bench/commands.hpp"
#include "apps/bench/options.hpp"
#include "apps/bench/outcome.hpp"
#include "tests/benchmarks/actor_cost.hpp"
#include "tests/benchmarks/channel_pool.hpp"
#include "tests/benchmarks/isolation.hpp"
#include "tests/benchmarks/many_sessions.hpp"
#include "tests/benchmarks/pools.hpp"
#include "tests/benchmarks/product_pools.hpp"
#include "tests/benchmarks/push_pool.hpp"
#include "tests/benchmarks/storage.hpp"
#include "tests/benchmarks/user_pool.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>

#include <memory>

namespace jindou::bench {

namespace {

void add_pools(CLI::App& app, int& code) {
  auto w = std::make_shared<words>();
  auto o = std::make_shared<pools_options>();
  auto* cmd = app.add_subcommand(
    "pools", "Measure a whole node inside this process, without sockets");
  add_plan_options(*cmd, *w);
  add_output_option(*cmd, *w);
  cmd
    ->add_option("--data-dir", o->data_dir,
                 "Directory to create for the store. It must not exist")
    ->capture_default_str();
  cmd->add_flag("--filled", o->filled,
                "Use the existing store in --data-dir, and keep it with the "
                "added messages");
  cmd
    ->add_option("--channels", o->channels,
                 "Number of channels. Each has one sender")
    ->capture_default_str()
    ->check(CLI::Range(2, 1'000'000));
  cmd->add_option("--rate", o->rate, "Total messages per second")
    ->capture_default_str()
    ->check(CLI::Range(1, 10'000'000));
  cmd->add_option("--batch", o->batch, "Number of messages per batch")
    ->capture_default_str()
    ->check(CLI::Range(1, 100));
  cmd->add_option("--payload", o->payload_bytes, "Payload size in bytes")
    ->capture_default_str()
    ->check(CLI::Range(1, 500'000));
  on_run(
    *cmd, w, code, [w, o] { return complete(*w, o->when); },
    [o](std::string& fault) { return run_pools(*o, fault); });
}

void add_product_pools(CLI::App& app, int& code) {
  auto w = std::make_shared<words>();
  auto o = std::make_shared<product_pools_options>();
  auto* cmd = app.add_subcommand(
    "pools-product",
    "Measure the applier with messages, marks and notices, without sockets");
  add_plan_options(*cmd, *w);
  add_output_option(*cmd, *w);
  cmd
    ->add_option("--data-dir", o->data_dir,
                 "Directory to create for the store. It must not exist")
    ->capture_default_str();
  cmd
    ->add_option("--rate", o->rate,
                 "Messages per second. Ten times as many users are online")
    ->capture_default_str()
    ->check(CLI::Range(10, 100'000));
  on_run(
    *cmd, w, code, [w, o] { return complete(*w, o->when); },
    [o](std::string& fault) {
      o->rate -= o->rate % 10; // The chat load needs whole hundreds of users.
      return run_product_pools(*o, fault);
    });
}

void add_isolation(CLI::App& app, int& code) {
  auto w = std::make_shared<words>();
  auto o = std::make_shared<isolation_options>();
  auto* cmd = app.add_subcommand(
    "isolation", "Measure how overload by some users affects the others");
  cmd->footer("Example:\n  jindou-bench isolation --runs 3 --duration 10s");
  add_plan_options(*cmd, *w);
  add_output_option(*cmd, *w);
  cmd
    ->add_option("--data-dir", o->data_dir,
                 "Directory to create for the store. It must not exist")
    ->capture_default_str();
  cmd
    ->add_option("--victims", o->victims,
                 "Number of normal users whose latency is measured")
    ->capture_default_str()
    ->check(CLI::Range(20, 100'000));
  cmd
    ->add_option("--rate", o->rate,
                 "Total messages per second of the normal users")
    ->capture_default_str()
    ->check(CLI::Range(100, 1'000'000));
  cmd
    ->add_option("--flood", o->flood,
                 "Total SENDs per second of the high-rate senders")
    ->capture_default_str()
    ->check(CLI::Range(100, 10'000'000));
  cmd
    ->add_option("--crowd", o->crowd,
                 "Number of online members of the busy group")
    ->capture_default_str()
    ->check(CLI::Range(1, 100'000));
  cmd->add_option("--storm", o->storm, "Messages per second in the busy group")
    ->capture_default_str()
    ->check(CLI::Range(1, 100'000));
  cmd->add_option("--payload", o->payload_bytes, "Payload size in bytes")
    ->capture_default_str()
    ->check(CLI::Range(24, 500'000));
  on_run(
    *cmd, w, code, [w, o] { return complete(*w, o->when); },
    [o](std::string& fault) { return run_isolation(*o, fault); });
}

void add_storage(CLI::App& app, int& code) {
  auto w = std::make_shared<words>();
  auto o = std::make_shared<storage_options>();
  auto* cmd
    = app.add_subcommand("storage", "Measure only the log writer of the store");
  add_plan_options(*cmd, *w);
  add_output_option(*cmd, *w);
  cmd
    ->add_option("--data-dir", o->data_dir,
                 "Directory to create for the store. It must not exist")
    ->capture_default_str();
  cmd->add_option("--payload", o->payload_bytes, "Payload size in bytes")
    ->capture_default_str()
    ->check(CLI::Range(1, 500'000));
  on_run(
    *cmd, w, code, [w, o] { return complete(*w, o->when); },
    [o](std::string& fault) { return run_storage(*o, fault); });
}

void add_events_option(CLI::App& to, std::uint64_t& events) {
  to.add_option("--events", events,
                "Make one run of this many events instead of the timed runs")
    ->check(CLI::Range(1, 1'000'000'000));
}

void add_user_pool(CLI::App& app, int& code) {
  auto w = std::make_shared<words>();
  auto o = std::make_shared<user_pool_options>();
  auto* cmd = app.add_subcommand(
    "pools-user",
    "Measure only the user pool, at full speed and then at half that rate");
  cmd->footer("Examples:\n  jindou-bench pools-user --batch 8\n"
              "  jindou-bench pools-user --event recvack --users 1000");
  add_plan_options(*cmd, *w);
  add_output_option(*cmd, *w);
  cmd
    ->add_option("--users", o->users,
                 "Number of users, used in round-robin order")
    ->capture_default_str()
    ->check(CLI::Range(1, 10'000'000));
  cmd->add_option("--batch", o->batch, "Number of events per batch")
    ->capture_default_str()
    ->check(CLI::Range(1, 100));
  cmd->add_option("--window", o->window, "Maximum number of batches in flight")
    ->capture_default_str()
    ->check(CLI::Range(1, 1'000'000));
  cmd->add_option("--payload", o->payload_bytes, "Payload size in bytes")
    ->capture_default_str()
    ->check(CLI::Range(1, 500'000));
  add_events_option(*cmd, o->events);
  auto event = std::make_shared<std::string>("send");
  cmd
    ->add_option("--event", *event,
                 "Type of event for the user actors: send or recvack")
    ->capture_default_str()
    ->check(CLI::IsMember({"send", "recvack"}));
  on_run(
    *cmd, w, code, [w, o] { return complete(*w, o->when); },
    [o, event](std::string& fault) {
      o->recvack = *event == "recvack";
      return run_user_pool(*o, fault);
    });
}

void add_channel_pool(CLI::App& app, int& code) {
  auto w = std::make_shared<words>();
  auto o = std::make_shared<channel_pool_options>();
  auto* cmd = app.add_subcommand(
    "pools-channel",
    "Measure only the channel pool, at full speed and then at half that rate");
  add_plan_options(*cmd, *w);
  add_output_option(*cmd, *w);
  cmd
    ->add_option("--channels", o->channels,
                 "Number of channels, used in round-robin order")
    ->capture_default_str()
    ->check(CLI::Range(2, 1'000'000));
  cmd->add_option("--window", o->window, "Maximum number of messages in flight")
    ->capture_default_str()
    ->check(CLI::Range(1, 1'000'000));
  add_events_option(*cmd, o->events);
  on_run(
    *cmd, w, code, [w, o] { return complete(*w, o->when); },
    [o](std::string&) { return run_channel_pool(*o); });
}

void add_many_sessions(CLI::App& app, int& code) {
  auto w = std::make_shared<words>();
  auto o = std::make_shared<many_sessions_options>();
  auto* cmd = app.add_subcommand(
    "pools-sessions",
    "Measure the sessions and the presence of three nodes, without sockets");
  add_output_option(*cmd, *w);
  cmd->add_option("--sessions", o->sessions, "Number of sessions on each node")
    ->capture_default_str()
    ->check(CLI::Range(10, 10'000'000));
  cmd
    ->add_option("--memory-gb", o->memory_gb,
                 "Memory of a server in GB, from which its limits follow")
    ->capture_default_str()
    ->check(CLI::Range(1, 10'000));
  on_run(
    *cmd, w, code, [] { return std::string{}; },
    [o](std::string& fault) { return run_many_sessions(*o, fault); });
}

void add_push_pool(CLI::App& app, int& code) {
  auto w = std::make_shared<words>();
  auto o = std::make_shared<push_pool_options>();
  auto* cmd = app.add_subcommand(
    "pools-pusher",
    "Measure only the pusher pool, at full speed and then at half that rate");
  cmd->footer("Examples:\n  jindou-bench pools-pusher --receivers 10000\n"
              "  jindou-bench pools-pusher --encrypted --batch 8");
  add_plan_options(*cmd, *w);
  add_output_option(*cmd, *w);
  cmd
    ->add_option("--channels", o->channels,
                 "Number of groups. Every receiver is in all of them")
    ->capture_default_str()
    ->check(CLI::Range(1, 1'000'000));
  cmd
    ->add_option("--receivers", o->receivers, "Number of receivers, all online")
    ->capture_default_str()
    ->check(CLI::Range(1, 1'000'000));
  cmd->add_option("--batch", o->batch, "Number of messages per push")
    ->capture_default_str()
    ->check(CLI::Range(1, 100));
  cmd
    ->add_option("--window", o->window,
                 "Maximum number of deliveries in flight")
    ->capture_default_str()
    ->check(CLI::Range(1, 100'000'000));
  cmd->add_option("--payload", o->payload_bytes, "Payload size in bytes")
    ->capture_default_str()
    ->check(CLI::Range(1, 500'000));
  cmd->add_flag("--encrypted", o->encrypted,
                "Encrypt and sign each message separately for each receiver");
  on_run(
    *cmd, w, code, [w, o] { return complete(*w, o->when); },
    [o](std::string& fault) { return run_push_pool(*o, fault); });
}

void add_actor(CLI::App& app, int& code) {
  auto w = std::make_shared<words>();
  auto o = std::make_shared<actor_options>();
  auto* cmd = app.add_subcommand(
    "actor",
    "Measure the overhead of jindou's actor base class over a plain CAF actor");
  cmd->footer("Example:\n  jindou-bench actor --actors 100000 --runs 5");
  add_plan_options(*cmd, *w);
  add_output_option(*cmd, *w);
  cmd->add_option("--actors", o->actors, "Number of actors of each kind")
    ->capture_default_str()
    ->check(CLI::Range(1, 1'000'000));
  on_run(
    *cmd, w, code, [w, o] { return complete(*w, o->when); },
    [o](std::string& fault) { return run_actor(*o, fault); });
}

} // namespace

void add_in_process_commands(CLI::App& app, int& code) {
  add_pools(app, code);
  add_product_pools(app, code);
  add_isolation(app, code);
  add_storage(app, code);
  add_user_pool(app, code);
  add_channel_pool(app, code);
  add_push_pool(app, code);
  add_many_sessions(app, code);
  add_actor(app, code);
}

} // namespace jindou::bench
