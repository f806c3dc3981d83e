#include "actors/inspection/port/shell_port.hpp"

#include "actors/inspection/port/bounded_middleman.hpp"
#include "actors/inspection/port/inspector.hpp"
#include "actors/inspection/port/kept_file.hpp"
#include "actors/net/tls_context.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/openssl/all.hpp>

#include <array>
#include <exception>
#include <utility>

namespace jindou::actors::inspection {

namespace {

using namespace std::chrono_literals;

class port_config : public caf::actor_system_config {
public:
  port_config() {
    set("scheduler.policy", caf::atom("sharing"));
    set("scheduler.max-threads", std::size_t{1});
    set("middleman.workers", std::size_t{0});
    set("middleman.heartbeat-interval", caf::timespan{500ms});
    set("middleman.connection-timeout", caf::timespan{3s});
    set("middleman.app-identifiers", std::vector<std::string>{app_identifier});
    load<bounded_middleman>();
  }

  void use_tls(const std::string& cert, const std::string& key,
               const std::string& ca) {
    openssl_certificate = cert;
    openssl_key = key;
    openssl_cafile = ca;
    load<caf::openssl::manager>();
  }
};

} // namespace

struct shell_port::inner {
  /// In-memory copies of the certificate, key and CA files. CAF reads the files
  /// again for each connection, and throws if that fails.
  std::array<kept_file, 3> files;
  port_config config;
  std::unique_ptr<caf::actor_system> system;
  std::shared_ptr<const dispatcher> commands;
  inner_inspector_actor inspector;
};

std::string fault_of_files(const shell_port_options& x) {
  auto tls = load_mutual_tls(x.cert_file, x.key_file, x.ca_file);
  return tls ? std::string{} : tls.error();
}

result<std::unique_ptr<shell_port>, std::string>
shell_port::open(const shell_port_options& options, dispatcher commands) {
  auto x = std::make_unique<inner>();
  auto tls = !options.cert_file.empty();
  if (tls) {
    if (auto wrong = fault_of_files(options); !wrong.empty())
      return wrong;
    x->files = {kept_file{options.cert_file}, kept_file{options.key_file},
                kept_file{options.ca_file}};
    x->config.use_tls(x->files[0].path(), x->files[1].path(),
                      x->files[2].path());
  }
  x->system = std::make_unique<caf::actor_system>(x->config);
  x->commands = std::make_shared<const dispatcher>(std::move(commands));
  x->inspector = x->system->spawn(inspector, x->commands);
  if (options.ip.empty())
    return std::unique_ptr<shell_port>{new shell_port{std::move(x)}};
  inspector_actor shown = x->inspector;
  auto* ip = options.ip.c_str();
  auto port = tls
                ? caf::openssl::publish(shown, options.port, ip, true)
                : x->system->middleman().publish(shown, options.port, ip, true);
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

shell_port::~shell_port() {
  end(std::exchange(inner_->inspector, nullptr));
  inner_->system = nullptr; // Blocks until the inspector has stopped.
}

} // namespace jindou::actors::inspection
