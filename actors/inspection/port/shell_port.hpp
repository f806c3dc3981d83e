#pragma once

#include "actors/inspection/port/dispatcher.hpp"
#include "messages/basics/result.hpp"
#include "messages/metrics/metrics.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace jindou::actors::inspection {

/// The listen address, TLS files and limits of the shell port. An address other
/// than loopback requires all three files. With TLS, only clients with a
/// certificate from that CA can connect.
struct shell_port_options {
  /// An IPv4 or IPv6 address. If it is empty, no port is opened, and requests
  /// can only come through `shell_port::ask`.
  std::string ip;
  /// With 0, the operating system chooses a free port.
  std::uint16_t port = 0;
  std::string cert_file;
  std::string key_file;
  std::string ca_file;
  /// `connection_rules` describes these three.
  std::size_t connections_max = 256;
  std::chrono::milliseconds silence_max{10'000};
  metrics_ptr stats = std::make_shared<metrics>();
};

/// The CAF application identifier. The node and the shell must use the same one
/// to connect.
constexpr const char* app_identifier = "jindou/inspection";

/// The network port to which `jindou-shell` connects. The port has its own
/// actor system, because a peer on a CAF port can send messages to any actor of
/// that system. Only reply callbacks connect this system with the node's actor
/// system.
class shell_port {
public:
  /// Starts the inspector and opens the port.
  /// Errors: a message for the operator that says why the port cannot be
  /// opened.
  static result<std::unique_ptr<shell_port>, std::string>
  open(const shell_port_options& options, dispatcher commands);

  shell_port(const shell_port&) = delete;

  /// Aborts the requests in progress. Destroy the port before the actor system
  /// of the node.
  ~shell_port();

  /// Handles a request as if a shell had sent it. Any thread may call this. The
  /// reply always comes asynchronously.
  void ask(const question& x, reply_ptr<std::string> answer,
           write_deadline writes_until = no_write_deadline) const;

  /// Runs `what` later, on the thread that runs the shell commands. Any thread
  /// may call this.
  void run(std::function<void()> what) const;

  /// Returns the dispatcher. Any thread may call its `role_of` and `operates`.
  const dispatcher& commands() const;

  /// Returns the TCP port number, or 0 if no port is open.
  std::uint16_t port() const {
    return port_;
  }

private:
  struct inner;

  explicit shell_port(std::unique_ptr<inner> x);

  std::unique_ptr<inner> inner_;
  std::uint16_t port_ = 0;
};

} // namespace jindou::actors::inspection
