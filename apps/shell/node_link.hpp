#pragma once

#include "actors/inspection/port/envelope.hpp"
#include "apps/shell/address.hpp"
#include "messages/basics/result.hpp"

#include <memory>
#include <string>

namespace jindou::shell {

/// The paths of the files for mutual TLS with a remote node. If they are empty,
/// the shell does not use TLS.
struct tls_files {
  std::string cert;
  std::string key;
  std::string ca;
};

/// A connection to the shell port of a node.
class node_link {
public:
  using answer = result<actors::inspection::table, std::string>;

  /// Connects to a node. It gives up after `silence_max` without progress,
  /// or on Ctrl-C.
  /// Errors: a message for the operator with the likely cause.
  static result<std::unique_ptr<node_link>, std::string>
  open(const address& at, const tls_files& files);

  node_link(const node_link&) = delete;
  ~node_link();

  /// Sends a request, and waits for the response while the node sends
  /// heartbeats. It gives up after `silence_max` without one, after 2 minutes
  /// in all, or on Ctrl-C.
  /// Errors: a message for the operator that says why there is no response. If
  /// `lost` is true afterwards, the caller must open a new connection.
  answer ask(const actors::inspection::question& x);

  bool lost() const;

private:
  struct inner;

  explicit node_link(std::unique_ptr<inner> x);

  std::unique_ptr<inner> inner_;
};

} // namespace jindou::shell
