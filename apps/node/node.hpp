#pragma once

#include "apps/node/start/banner/banner.hpp"
#include "apps/node/start/start_error.hpp"
#include "configs/src/options.hpp"
#include "messages/basics/result.hpp"
#include "messages/pools/user.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace jindou::app {

/// Writes the banner for operators to standard output.
void print_banner(const option_values& chosen, const banner_facts& x);

using banner_printer = decltype(&print_banner);

/// One node, and the only class that knows all rooms.
/// Built from the disk up: store, log writer, applier, raft host, pushers,
/// directories, links, HTTP, and the listeners for clients last; torn down in
/// reverse.
class node {
public:
  /// What the program must do with a running node.
  enum class request : std::uint8_t {
    none,
    /// Stop the node and start it again, because it joins a cluster.
    restart,
    /// Stop the node for good, because the cluster has removed it.
    exit,
  };

  /// Opens the data directory and starts everything. `before_serving` is
  /// called before the first port for clients or HTTP is opened.
  static result<std::unique_ptr<node>, start_error> start(
    const configs::options& chosen,
    const std::function<void()>& before_serving = [] {});

  ~node();

  /// Ordered stop: no new connections, what is in flight is finished, clients
  /// are told, outboxes are flushed, the store is closed.
  void stop();

  /// Returns a function that says what `stop` is waiting for. Any thread may
  /// call that, also after the node is gone.
  std::function<std::string()> shutdown_state() const;

  /// Prints where it is reached and how to send a first message.
  void announce(banner_printer print = print_banner) const;

  /// Returns the ports of all listeners as text, to detect that they changed.
  std::string ports() const;

  /// Looks for parts that hang, and does the main thread's work for a cluster
  /// member. Call it every second, until it returns a request or `stop` is
  /// called.
  request poll();

  /// Why it takes no traffic, or not all; empty: it does. Not after `stop`.
  std::string not_ready() const;

  /// Says whether the actors went on since the last call, and no part has hung
  /// for minutes. One caller.
  bool lives();

  /// Takes over the `live` options, and reads certificate and key of TLS again.
  /// What else differs is logged and stays; so do certificates if the new ones
  /// are wrong. Not after `stop`.
  void reload(const configs::options& fresh);

  /// Takes a batch to its user as the gateway does, for sessions that live in
  /// this process. Not after `stop`. Any thread.
  void deliver(const user_delivery_ptr& batch);

private:
  class impl;

  explicit node(std::unique_ptr<impl> x);

  std::unique_ptr<impl> impl_;
};

} // namespace jindou::app
