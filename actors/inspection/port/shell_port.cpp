#include "actors/inspection/port/shell_port.hpp"

#include "actors/basics/log.hpp"
#include "actors/basics/net/event_loop.hpp"
#include "actors/basics/net/tls_context.hpp"
#include "actors/inspection/port/bounded_middleman.hpp"
#include "actors/inspection/port/inspector.hpp"
#include "messages/basics/try.hpp"
#include "messages/scheduling/thread_names.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/io/middleman.hpp>

#include <optional>
#include <utility>

namespace jindou::actors::inspection {

namespace {

using namespace std::chrono_literals;

class port_config : public caf::actor_system_config {
public:
  explicit port_config(const connection_rules& rules) {
    set("scheduler.policy", caf::atom("sharing"));
    set("scheduler.max-threads", std::size_t{1});
    set("middleman.workers", std::size_t{0});
    set("middleman.heartbeat-interval", caf::timespan{500ms});
    // `rules` limits the silence. CAF's own timeout follows the clock, so it
    // would close all connections after a pause of this node.
    set("middleman.connection-timeout", caf::timespan{0});
    set("middleman.app-identifiers", std::vector<std::string>{app_identifier});
    // The middleman's actor only opens the port, so it needs no thread.
    set("middleman.attach-utility-actors", true);
    load_bounded_middleman(*this, rules);
    scheduling::name_caf_threads(*this, "shell");
  }
};

void report_shell_exception(const std::exception& e) {
  log().error("[shell-threw] a shell command threw an exception: {}", e.what());
}

} // namespace

struct shell_port::inner {
  explicit inner(const connection_rules& rules) : config(rules) {
    // nop
  }

  port_config config;
  /// It is null without a port.
  std::unique_ptr<caf::actor_system> system;
  std::optional<event_loop> loop{std::in_place};
  command_runner runner;
  inner_inspector_actor inspector;
};

result<std::unique_ptr<shell_port>, std::string>
shell_port::open(const shell_port_options& options, dispatcher commands) {
  connection_rules rules{nullptr, options.connections_max, options.silence_max,
                         options.stats};
  if (!options.cert_file.empty()) {
    TRY(tls,
        load_mutual_tls(options.cert_file, options.key_file, options.ca_file));
    rules.tls = std::move(tls);
  }
  auto x = std::make_unique<inner>(rules);
  x->runner = {std::make_shared<const dispatcher>(std::move(commands)),
               x->loop->gate()};
  // The commands need no periodic step.
  x->loop->start(
    "shell-commands", [] { return INT32_MAX; }, report_shell_exception);
  if (options.ip.empty())
    return std::unique_ptr<shell_port>{new shell_port{std::move(x)}};
  x->system = std::make_unique<caf::actor_system>(x->config);
  x->system->middleman().backend().post(
    [] { scheduling::name_this_thread("shell-network"); });
  x->inspector = x->system->spawn(inspector, x->runner);
  inspector_actor shown = x->inspector;
  auto* ip = options.ip.c_str();
  auto port = x->system->middleman().publish(shown, options.port, ip, true);
  std::unique_ptr<shell_port> res{new shell_port{std::move(x)}};
  if (!port)
    return res->inner_->system->render(port.error());
  res->port_ = *port;
  return res;
}

shell_port::shell_port(std::unique_ptr<inner> x) : inner_(std::move(x)) {
  // nop
}

void shell_port::ask(const question& x, reply_ptr<std::string> answer,
                     write_deadline writes_until) const {
  inner_->runner.ask(encode(x), std::move(answer), writes_until);
}

void shell_port::run(std::function<void()> what) const {
  inner_->runner.loop->post(std::move(what));
}

const dispatcher& shell_port::commands() const {
  return *inner_->runner.commands;
}

shell_port::~shell_port() {
  inner_->loop.reset(); // The dropped commands still respond to the inspector.
  if (inner_->inspector)
    end(std::exchange(inner_->inspector, nullptr));
  inner_->system = nullptr; // Blocks until the inspector has stopped.
}

} // namespace jindou::actors::inspection
