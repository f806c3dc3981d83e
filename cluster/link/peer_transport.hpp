#pragma once

#include "cluster/link/bounds.hpp"
#include "cluster/link/handshake.hpp"
#include "messages/peers/peer.hpp"
#include "messages/peers/peer_status.hpp"

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace jindou::cluster::link {

/// Names an ordered stream of frames; chosen by the network, never twice.
using connection = std::uint64_t;

/// What has become of a link, for the log.
struct notice {
  /// After `rolled_back` the process must end.
  enum class kind : std::uint8_t { up, down, refused, rolled_back };
  notice::kind what = kind::up;
  /// 0: it has not said who it is.
  node_id node = 0;
  connection on = 0;
  std::string why = {};
};

struct transport_options {
  node_id self = 0;
  std::vector<node_id> members;
  /// What this node is now, as told to that one. The hub fills in the ids.
  std::function<handshake(node_id)> greeting;
  /// By service; what comes for one without functions is dropped.
  std::array<peer::receiver, peer::service_count> receivers;
  /// The way out. Neither may call the hub. `close` comes behind the last frame
  /// of a connection, also of one that the hub has heard to be closed.
  std::function<void(connection, std::string frame)> write;
  std::function<void(connection)> close;
  std::function<void(const notice&)> note = [](const notice&) {};
  /// Hears a greeting that this node accepts, before anything else of it.
  std::function<void(const handshake&)> met = [](const handshake&) {};
  /// Asks for a `flush`, from the thread that has worked much off. Without it
  /// that credit returns with the next one.
  std::function<void()> wake = [] {};
  link::bounds bounds;
};

/// The links of one node: greets, refuses, and carries parcels with credit.
/// No socket, clock or thread. A turn is any inputs, then `flush`. Receivers
/// may call `send`. Of two nodes the one with the higher id dials.
class peer_transport {
public:
  explicit peer_transport(transport_options options);
  peer_transport(const peer_transport&) = delete;
  ~peer_transport();

  /// This node has reached the address of `node`.
  void dialled(connection on, node_id node);
  /// It has not, and `status` shall say why.
  void unreachable(node_id node, std::string why);
  /// Somebody has reached this node.
  void accepted(connection on);
  void received(connection on, const shared_bytes& frame);
  void closed(connection on, const std::string& why);

  void send(std::vector<peer::batch> batches);

  /// Every `tick_interval`.
  void tick();

  /// Writes what has gathered: mostly one frame for each peer.
  void flush();

  peer::transport_status status() const;

private:
  struct member;

  /// A connection from its start on.
  struct stream {
    /// Whom it should reach, or who has greeted on it.
    node_id node = 0;
    bool dialled = false;
    std::uint32_t silent_ticks = 0;
    /// From the moment in which this side accepts the greeting.
    member* of = nullptr;
  };

  member* find(node_id node) const;
  void refuse(connection on, const std::string& why);
  handshake greeting_for(node_id node) const;
  void on_handshake(connection on, stream& from, byte_span body);
  void accept(connection on, member& x, handshake greeting);
  void come_up(member& x);
  void tell(member& x) const;
  void on_records(member& from, const shared_bytes& body);
  void write_records(member& to) const;
  void flush(member& to);

  transport_options options_;
  std::map<connection, stream> streams_;
  std::vector<std::unique_ptr<member>> members_;
  std::uint64_t epochs_ = 0;
  std::uint64_t refused_ = 0;
  bool sent_ = false;
};

} // namespace jindou::cluster::link
