#pragma once

#include "cluster/link/basp/basp_reader.hpp"

#include <caf/io/abstract_broker.hpp>
#include <caf/io/basp/instance.hpp>
#include <caf/io/network/multiplexer.hpp>
#include <caf/proxy_registry.hpp>

#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::cluster::link {

/// CAF's protocol between actor systems on one connection, from bytes to bytes.
/// A frame is a message to the HUB of the other system. Each connection has a
/// routing table of its own, so that nothing ever takes another one.
class basp_session : caf::proxy_registry::backend,
                     caf::io::basp::instance::callee {
public:
  basp_session(caf::io::abstract_broker& owner, caf::io::connection_handle on,
               bool dialled);

  /// CAF hands the frames in `bytes` to the HUB before this returns.
  /// Errors: why the connection must end; or "".
  std::string receive(std::string_view bytes);

  void send(std::string frame);

  /// Says whether the other system has named itself.
  bool introduced() const {
    return static_cast<bool>(other_);
  }

  /// What is to be sent; the caller empties it.
  std::vector<char> out;

private:
  void learned_new_node_directly(const caf::node_id& node, bool) override {
    other_ = node;
  }

  buffer_type& get_buffer(caf::io::connection_handle) override {
    return out;
  }

  caf::execution_unit* current_execution_unit() override {
    return &owner_.backend();
  }

  caf::strong_actor_ptr this_actor() override {
    return owner_.ctrl();
  }

  // No handle travels, so there are no proxies, and nothing to keep for them.
  // clang-format off
  caf::strong_actor_ptr make_proxy(caf::node_id, caf::actor_id) override {
    return nullptr;
  }
  void finalize_handshake(const caf::node_id&, caf::actor_id,
                          std::set<std::string>&) override {}
  void set_last_hop(caf::node_id*) override {}
  void purge_state(const caf::node_id&) override {}
  void proxy_announced(const caf::node_id&, caf::actor_id) override {}
  void learned_new_node_indirectly(const caf::node_id&) override {}
  void handle_heartbeat() override {}
  void flush(caf::io::connection_handle) override {}
  // clang-format on

  caf::io::abstract_broker& owner_;
  caf::io::connection_handle on_;
  caf::io::basp::instance basp_;
  basp_reader reader_;
  caf::node_id other_;
  /// The greeting, until the handshake is over.
  std::vector<std::string> early_;
};

} // namespace jindou::cluster::link
