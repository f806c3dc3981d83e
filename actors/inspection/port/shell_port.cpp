#include "actors/inspection/port/shell_port.hpp"

#include "actors/inspection/port/bounded_middleman.hpp"
#include "actors/inspection/port/inspector.hpp"
#include "actors/net/tls_context.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/io/middleman.hpp>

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
    set("middleman.connection-timeout", caf::timespan{rules.silence_max});
    set("middleman.app-identifiers", std::vector<std::string>{app_identifier});
    load_bounded_middleman(*this, rules);
  }
};

} // namespace

struct shell_port::inner {
  explicit inner(const connection_rules& rules) : config(rules) {
    // nop
  }

  port_config config;
  std::unique_ptr<caf::actor_system> system;
  std::shared_ptr<const dispatcher> commands;
  inner_inspector_actor inspector;
};

result<std::unique_ptr<shell_port>, std::string>
shell_port::open(const shell_port_options& options, dispatcher commands) {
  connection_rules rules{nullptr, options.connections_max, options.silence_max,
                         options.stats};
  if (!options.cert_file.empty()) {
    auto tls
      = load_mutual_tls(options.cert_file, options.key_file, options.ca_file);
    if (!tls)
      return tls.error();
    rules.tls = *std::move(tls);
  }
  auto x = std::make_unique<inner>(rules);
  x->system = std::make_unique<caf::actor_system>(x->config);
  x->commands = std::make_shared<const dispatcher>(std::move(commands));
  x->inspector = x->system->spawn(inspector, x->commands);
  if (options.ip.empty())
    return std::unique_ptr<shell_port>{new shell_port{std::move(x)}};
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

void shell_port::ask(const question& x, reply_ptr<std::string> answer) const {
  inspection::ask(inner_->inspector, inner_->commands, encode(x),
                  std::move(answer));
}

void shell_port::run(std::function<void()> what) const {
  run_on(inner_->inspector, std::move(what));
}

const dispatcher& shell_port::commands() const {
  return *inner_->commands;
}

shell_port::~shell_port() {
  end(std::exchange(inner_->inspector, nullptr));
  inner_->system = nullptr; // Blocks until the inspector has stopped.
}

} // namespace jindou::actors::inspection
