#include "apps/shell/node_link.hpp"

#include "actors/inspection/port/inspector.hpp"
#include "actors/inspection/port/shell_port.hpp"
#include "apps/shell/first_look.hpp"
#include "apps/shell/patience.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/io/basp_broker.hpp>
#include <caf/io/middleman.hpp>
#include <caf/io/network/default_multiplexer.hpp>
#include <caf/openssl/all.hpp>
#include <caf/scoped_actor.hpp>

#include <atomic>
#include <cstdint>
#include <optional>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

namespace jindou::shell {

namespace {

using namespace std::chrono_literals;

/// The node limits the time of each command. This limit is only for a node that
/// sends heartbeats although its commands hang.
constexpr std::chrono::minutes command_time_max{2};

/// A broker for CAF's network protocol (BASP) that shows if the node is alive.
class counting_broker : public caf::io::basp_broker {
public:
  using basp_broker::basp_broker;

  void handle_heartbeat() override {
    ++heartbeats;
  }

  std::atomic<std::uint64_t> heartbeats{0};
};

counting_broker& broker_of(caf::io::middleman& x) {
  return *caf::actor_cast<counting_broker*>(
    x.named_broker<counting_broker>(caf::atom("BASP")));
}

class counting_middleman : public caf::io::middleman {
public:
  explicit counting_middleman(caf::actor_system& system)
      : middleman(system), backend_(&system) {
    // nop
  }

  caf::io::network::multiplexer& backend() override {
    return backend_;
  }

  /// Creates our broker first, so that CAF does not create its default one.
  void start() override {
    broker_of(*this);
    middleman::start();
  }

private:
  caf::io::network::default_multiplexer backend_;
};

class link_config : public caf::actor_system_config {
public:
  explicit link_config(const tls_files& files) {
    set("scheduler.policy", caf::atom("sharing"));
    set("scheduler.max-threads", std::size_t{1});
    set("middleman.workers", std::size_t{0});
    // The node closes a connection that stays silent.
    set("middleman.heartbeat-interval", caf::timespan{500ms});
    // With a timeout of any length, CAF drops a new connection if a heartbeat
    // is due before the first byte arrives.
    set("middleman.connection-timeout", caf::timespan{0});
    set("middleman.app-identifiers",
        std::vector<std::string>{actors::inspection::app_identifier});
    // CAF takes ownership of the module.
    module_factories.emplace_back(
      [](caf::actor_system& system) { return new counting_middleman(system); });
    if (files.cert.empty())
      return;
    openssl_certificate = files.cert;
    openssl_key = files.key;
    openssl_cafile = files.ca;
    load<caf::openssl::manager>();
  }
};

std::string cause_of(const caf::error& e, const caf::actor_system& system,
                     bool tls) {
  if (e == caf::sec::incompatible_application_ids)
    return "this port belongs to another program that uses CAF";
  if (e == caf::sec::malformed_basp_message
      || e == caf::sec::serializing_basp_payload_failed)
    return "this port uses another protocol";
  if (tls)
    return "the TLS connection failed (" + system.render(e)
           + "). The node may not use TLS on this port, the certificates may "
             "come from different CAs, or one of them may have expired.";
  return "the node closed the connection during the handshake ("
         + system.render(e)
         + "). It may be stopping, or have too many shell connections.";
}

} // namespace

struct node_link::inner {
  explicit inner(const tls_files& files) : config(files) {
    // nop
  }

  /// Returns an error message, or an empty string on success. Returns nothing
  /// if the node stays silent.
  std::optional<std::string> connect(const address& at, bool tls);

  link_config config;
  caf::actor_system system{config};
  inspector_actor inspector;
  bool lost = false;
};

std::optional<std::string> node_link::inner::connect(const address& at,
                                                     bool tls) {
  caf::scoped_actor self{system};
  auto by = tls ? system.openssl_manager().actor_handle()
                : system.middleman().actor_handle();
  self->send(by, caf::connect_atom::value, at.host, at.port);
  std::optional<std::string> res;
  const auto on_connected
    = [&](const caf::node_id&, const caf::strong_actor_ptr& x,
          const std::set<std::string>& interface) {
        if (!x) {
          res = "the node offers no shell service on this port";
        } else if (!system.assignable<inspector_actor>(interface)) {
          res = "the node uses an incompatible shell protocol, because it has "
                "another version";
        } else {
          inspector = caf::actor_cast<inspector_actor>(x);
          res = "";
        }
      };
  wait_in_steps(silence_max, [&] {
    self->receive(
      on_connected,
      [&](const caf::error& e) { res = cause_of(e, system, tls); },
      caf::after(wait_step) >> [] {});
    return res.has_value();
  });
  return res;
}

result<std::unique_ptr<node_link>, std::string>
node_link::open(const address& at, const tls_files& files) {
  auto tls = !files.cert.empty();
  if (auto problem = first_look(at, tls); !problem.empty())
    return problem;
  // Try twice, because processes in two containers that share a network can get
  // the same CAF node id. A new actor system gets a different id.
  for (int attempt = 1;; ++attempt) {
    auto x = std::make_unique<inner>(files);
    const auto why = x->connect(at, tls);
    if (x->inspector)
      return std::unique_ptr<node_link>{new node_link{std::move(x)}};
    // Leak the failed connection, because its destructor would wait for the
    // peer.
    std::ignore = x.release();
    if (!why)
      return to_string(at) + " sends nothing" + for_too_long()
             + " during the handshake. The node is stopped or hangs.";
    if (attempt == 2)
      return to_string(at) + ": " + *why;
  }
}

node_link::node_link(std::unique_ptr<inner> x) : inner_(std::move(x)) {
  // nop
}

node_link::~node_link() = default;

bool node_link::lost() const {
  return inner_->lost;
}

node_link::answer node_link::ask(const actors::inspection::question& x) {
  // Each request uses a new actor, so that a late response to an earlier
  // request is dropped.
  caf::scoped_actor self{inner_->system};
  self->monitor(inner_->inspector);
  self->send(inner_->inspector, encode(x));
  std::optional<answer> res;
  const auto& heartbeats = broker_of(inner_->system.middleman()).heartbeats;
  auto heard = heartbeats.load();
  auto silence = 0ms;
  wait_in_steps(command_time_max, [&] {
    self->receive(
      [&](const std::string& text) {
        res = actors::inspection::decode_table(text);
      },
      [&](const caf::down_msg&) {
        inner_->lost = true;
        res = answer{"the node has closed the connection"};
      },
      caf::after(wait_step) >> [&] { silence += wait_step; });
    if (const auto now = heartbeats.load(); std::exchange(heard, now) != now)
      silence = 0ms;
    return res || silence >= silence_max;
  });
  if (res)
    return *std::move(res);
  return "the node does not answer"
         + (silence < silence_max ? ", although it is connected"
                                  : ", and has sent nothing" + for_too_long())
         + ". It may still run the command.";
}

} // namespace jindou::shell
