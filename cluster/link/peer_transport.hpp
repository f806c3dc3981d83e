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
#include <optional>
#include <string>
#include <vector>

namespace jindou::cluster::link {

/// The id of a connection, which is an ordered stream of frames. The network
/// layer chooses the ids and never reuses one.
using connection = std::uint64_t;

/// Reports that a link came up, went down or was rejected, so that the event
/// can be logged.
struct notice {
  /// `refused` means that one of the two nodes has rejected the other. `failed`
  /// means that a connection ended for another reason before its link was up.
  /// `rolled_back` means that this node runs on an older copy of its data
  /// directory, in which it is the only voter. The process must then terminate.
  enum class kind : std::uint8_t { up, down, refused, failed, rolled_back };
  notice::kind what = kind::up;
  /// The id of the peer, or 0 if the peer has not identified itself.
  node_id node = 0;
  connection on = 0;
  std::string why = {};
};

struct transport_options {
  node_id self = 0;
  /// The ids in `cluster.members`. They are the members until a member list is
  /// known.
  std::vector<node_id> members;
  /// Returns the current handshake of this node for the given peer. The
  /// transport fills in the node ids. It also calls this function with node 0,
  /// at its start and at each tick, to get the current member list.
  std::function<handshake(node_id)> make_handshake;
  /// The callbacks that get incoming data, one set for each service (such as
  /// Raft or push). Data for a service without callbacks is dropped.
  std::array<peer::receiver, peer::service_count> receivers;
  /// The output to the network. Neither callback may call back into the
  /// transport. `close` is called after the last frame of every connection,
  /// even if the network has already reported that connection as closed.
  std::function<void(connection, std::string frame)> write;
  std::function<void(connection)> close;
  std::function<void(const notice&)> note = [](const notice&) {};
  /// Called when this node accepts the handshake of a peer, before any other
  /// data from that peer is delivered.
  std::function<void(const handshake&)> on_peer_accepted
    = [](const handshake&) {};
  /// Called when a peer has sent a newer member list, before the links change
  /// because of it. It must not call back into the transport.
  std::function<void(const member_list_ptr&)> on_list
    = [](const member_list_ptr&) {};
  /// Asks the owner to call `flush` soon, so that a peer learns that it may
  /// send more data. It is called on the thread of a service that has processed
  /// many received bytes. If the callback does nothing, the peer learns this at
  /// the next regular `flush`.
  std::function<void()> wake = [] {};
  link::bounds bounds;
};

/// Manages the links of one node to all other members. It exchanges handshakes,
/// rejects peers that do not belong to the cluster, and carries batches with
/// credit-based flow control. It uses no socket, clock or thread. The caller
/// passes in any number of inputs and then calls `flush`. Receivers may call
/// `send` from their callbacks. Of two nodes, the one with the higher id opens
/// the connection. A connection in the other direction is a probe: the nodes
/// exchange handshakes, and with them member lists and rejections, and close
/// it.
class peer_transport {
public:
  explicit peer_transport(transport_options options);
  peer_transport(const peer_transport&) = delete;
  ~peer_transport();

  /// Reports that this node has opened the connection `on` to the address of
  /// `node`.
  void dialled(connection on, node_id node);
  /// Reports that this node could not connect to `node`. `status` shows the
  /// reason while the link is down.
  void unreachable(node_id node, std::string why);
  /// Reports a new incoming connection. The peer is not known yet.
  void accepted(connection on);
  void received(connection on, const shared_bytes& frame);
  /// Reports that a connection has ended or timed out.
  void closed(connection on, const std::string& why);
  /// Reports that the network layer has rejected the peer, or was rejected by
  /// it, for example because of a certificate.
  void rejected(connection on, const std::string& why);

  void send(std::vector<peer::batch> batches);

  /// Advances the timeouts. Must be called every `tick_interval`.
  void tick();

  /// Writes the pending records, usually as one frame for each peer.
  void flush();

  peer::transport_status status() const;

  /// Returns the newest member list that this node knows, or null.
  const member_list_ptr& list() const {
    return list_;
  }

  /// True if this node may dial higher ids. Release 0.2.0 would take such a
  /// probe for a link, so this is false while this node accepts that release.
  bool may_probe() const {
    return level_min_ > first_feature_level;
  }

private:
  struct member;

  /// The state of one connection, including the time before its handshake.
  struct stream {
    /// The node that was dialled or, on an accepted connection, the node that
    /// sent the handshake.
    node_id node = 0;
    bool dialled = false;
    std::uint32_t silent_ticks = 0;
    /// The member that this connection belongs to. Null until this node has
    /// accepted the peer's handshake.
    member* of = nullptr;
    /// The peer's handshake, until this node has answered it.
    std::optional<handshake> unanswered = {};
  };

  member* find(node_id node) const;
  void refuse(connection on, const std::string& why);
  void end(connection on, const std::string& why, notice::kind unless_up);
  void refresh();
  void learn(const member_list_ptr& list);
  void apply_list();
  void dismiss(member& x, const std::string& why);
  handshake handshake_for(node_id node) const;
  void on_handshake(connection on, stream& from, byte_span body);
  std::optional<std::string> judge(const stream& from,
                                   const handshake& own) const;
  bool is_probe(const stream& x) const;
  void answer(connection on, stream& from);
  void accept(connection on, member& x, handshake other);
  void come_up(member& x);
  void notify_receivers(member& x) const;
  void on_records(member& from, const shared_bytes& body);
  void write_records(member& to) const;
  void flush(member& to);

  transport_options options_;
  std::map<connection, stream> streams_;
  std::vector<std::unique_ptr<member>> members_;
  member_list_ptr list_;
  feature_level level_min_ = 0;
  std::uint64_t epochs_ = 0;
  std::uint64_t refused_ = 0;
  bool sent_ = false;
};

} // namespace jindou::cluster::link
