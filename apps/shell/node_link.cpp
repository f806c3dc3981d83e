#include "apps/shell/node_link.hpp"

#include "actors/inspection/port/inspector.hpp"
#include "actors/inspection/port/shell_port.hpp"
#include "apps/exit_code.hpp"
#include "apps/shell/first_look.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/io/middleman.hpp>
#include <caf/openssl/all.hpp>
#include <caf/scoped_actor.hpp>

#include <cstdio>
#include <cstdlib>
#include <future>
#include <optional>
#include <set>
#include <thread>
#include <tuple>
#include <utility>
#include <vector>

namespace jindou::shell {

namespace {

using namespace std::chrono_literals;

class link_config : public caf::actor_system_config {
public:
  explicit link_config(const tls_files& files) {
    set("scheduler.policy", caf::atom("sharing"));
    set("scheduler.max-threads", std::size_t{1});
    set("middleman.workers", std::size_t{0});
    // The connection counts as dead if the peer sends nothing for 3 s.
    set("middleman.heartbeat-interval", caf::timespan{500ms});
    set("middleman.connection-timeout", caf::timespan{3s});
    set("middleman.app-identifiers",
        std::vector<std::string>{actors::inspection::app_identifier});
    load<caf::io::middleman>();
    if (files.cert.empty())
      return;
    openssl_certificate = files.cert;
    openssl_key = files.key;
    openssl_cafile = files.ca;
    load<caf::openssl::manager>();
  }
};

/// Exits the process if connecting takes too long. This is necessary because
/// neither the DNS lookup nor CAF's connect can be cancelled.
class watchdog {
public:
  explicit watchdog(std::string what)
      : thread_([over = over_.get_future(), what = std::move(what)] {
          if (over.wait_for(2'800ms) == std::future_status::ready)
            return;
          std::fprintf(stderr, "jindou-shell: %s\n", what.c_str());
          std::fflush(nullptr);
          std::_Exit(exit_code::cannot_connect);
        }) {
    // nop
  }

  watchdog(const watchdog&) = delete;

  ~watchdog() {
    over_.set_value();
    thread_.join();
  }

private:
  std::promise<void> over_;
  std::thread thread_;
};

std::string cause_of(const caf::error& e, const caf::actor_system& system,
                     bool tls) {
  if (tls)
    return "the TLS connection failed (" + system.render(e)
           + "). The node may not use TLS on this port, the certificates may "
             "come from different CAs, or one of them may have expired.";
  if (e == caf::sec::incompatible_application_ids)
    return "this port belongs to another program that uses CAF";
  return "the node rejected the connection (" + system.render(e)
         + "). The node and the shell may have different versions.";
}

} // namespace

struct node_link::inner {
  explicit inner(const tls_files& files) : config(files) {
    // nop
  }

  /// Returns an error message, or an empty string on success.
  std::string connect(const address& at, bool tls);

  link_config config;
  caf::actor_system system{config};
  inspector_actor inspector;
  bool lost = false;
};

std::string node_link::inner::connect(const address& at, bool tls) {
  caf::scoped_actor self{system};
  auto by = tls ? system.openssl_manager().actor_handle()
                : system.middleman().actor_handle();
  std::string why = "the node offers no shell service on this port";
  self->request(by, 2s, caf::connect_atom::value, at.host, at.port)
    .receive(
      [&](const caf::node_id&, const caf::strong_actor_ptr& x,
          const std::set<std::string>& interface) {
        if (x && system.assignable<inspector_actor>(interface))
          inspector = caf::actor_cast<inspector_actor>(x);
        else if (x)
          why = "the node uses an incompatible shell protocol, because it has "
                "another version";
      },
      [&](const caf::error& e) { why = cause_of(e, system, tls); });
  return inspector ? std::string{} : why;
}

result<std::unique_ptr<node_link>, std::string>
node_link::open(const address& at, const tls_files& files) {
  auto tls = !files.cert.empty();
  auto where = to_string(at);
  watchdog limit{where
                 + " cannot be reached: timeout after 3 s. The DNS server may "
                   "not be responding."};
  if (auto problem = first_look(at, tls); !problem.empty())
    return problem;
  std::string why;
  // Try twice, for two reasons. CAF drops a connection if a heartbeat is due
  // before its first byte arrives. Also, processes in two containers that share
  // a network can get the same CAF node id. A new actor system gets a different
  // id.
  for (int i = 0; i < 2; ++i) {
    auto x = std::make_unique<inner>(files);
    why = x->connect(at, tls);
    if (why.empty())
      return std::unique_ptr<node_link>{new node_link{std::move(x)}};
    // Leak the failed connection, because its destructor would wait for the
    // peer.
    std::ignore = x.release();
  }
  return where + ": " + why;
}

node_link::node_link(std::unique_ptr<inner> x) : inner_(std::move(x)) {
  // nop
}

node_link::~node_link() = default;

bool node_link::lost() const {
  return inner_->lost;
}

node_link::answer node_link::ask(const actors::inspection::question& x,
                                 const std::function<bool()>& given_up) {
  // The shell waits longer than the node's own timeout for a command.
  constexpr auto limit = 8s;
  auto end = std::chrono::steady_clock::now() + limit;
  // Each request uses a new actor, so that a late response to an earlier
  // request is dropped.
  caf::scoped_actor self{inner_->system};
  self->monitor(inner_->inspector);
  self->send(inner_->inspector, encode(x));
  std::optional<answer> res;
  while (!res)
    self->receive(
      [&](const std::string& text) {
        res = actors::inspection::decode_table(text);
      },
      [&](const caf::down_msg&) {
        inner_->lost = true;
        res = answer{"the node has closed the connection"};
      },
      caf::after(100ms) >>
        [&] {
          if (given_up())
            res = answer{"the request was cancelled"};
          else if (std::chrono::steady_clock::now() > end)
            res = answer{"the node does not answer"};
        });
  return *std::move(res);
}

} // namespace jindou::shell
