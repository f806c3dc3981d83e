#pragma once

#include "actors/inspection/port/dispatcher.hpp"
#include "messages/basics/result.hpp"

#include <cstdint>
#include <memory>
#include <string>

namespace jindou::actors::inspection {

/// Where shells connect. Beyond loopback all three files are needed: whoever
/// has a certificate of that CA may connect, and nobody else.
struct shell_port_options {
  /// An IPv4 or IPv6 address; empty: there is only `ask`.
  std::string ip;
  /// 0 lets the system choose.
  std::uint16_t port = 0;
  std::string cert_file;
  std::string key_file;
  std::string ca_file;
};

/// The name under which node and shell know each other.
constexpr const char* app_identifier = "jindou/inspection";

/// The way in for shells: an actor system of its own, beside that of the node,
/// since any peer on a port of CAF may address any actor of its system. Between
/// the two only replies pass.
class shell_port {
public:
  /// Errors: why it cannot be opened, for people.
  static result<std::unique_ptr<shell_port>, std::string>
  open(const shell_port_options& options, dispatcher commands);

  shell_port(const shell_port&) = delete;

  /// Ends what is being answered. Before the actor system of the node ends.
  ~shell_port();

  /// Takes a question as if a shell had sent it. Any thread; answers later.
  void ask(const question& x, reply_ptr<std::string> answer) const;

  /// 0: none is open.
  std::uint16_t port() const {
    return port_;
  }

private:
  struct inner;

  explicit shell_port(std::unique_ptr<inner> x);

  std::unique_ptr<inner> inner_;
  std::uint16_t port_ = 0;
};

/// Whether the files of `options` are such that TLS can use them; an empty text
/// is a yes.
std::string fault_of_files(const shell_port_options& options);

} // namespace jindou::actors::inspection
