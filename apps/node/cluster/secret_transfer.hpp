#pragma once

#include "messages/peers/member_list.hpp"
#include "messages/peers/peer.hpp"

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace jindou::app {

/// The manager token, the shell's look and operate secrets, the webhook
/// secret, the moderators' secret and the key of Web Push. An empty string
/// means that the node has no such secret. The order is part of the protocol
/// between nodes.
using secret_set = std::array<std::string, 6>;

/// Passes the secrets of a cluster to a node that joins it, and decides when
/// that node restarts. Every member runs both sides. Pure.
class secret_transfer {
public:
  /// How long a joining node waits before it continues without the secrets.
  static constexpr std::int64_t patience_ms = 10'000;

  struct options {
    node_id self = 0;
    std::string data_uuid;
    secret_set own = {};
    /// True if this node has generated at least one of its secrets.
    bool generated = false;
    /// True if an earlier start has got `action::remember`.
    bool due = false;
  };

  /// What the caller of `next` must do.
  enum class action : std::uint8_t {
    none,
    /// Store durably that the node has joined and still needs the secrets.
    remember,
    /// The node took part in the bootstrap, so it keeps its secrets.
    keep,
    /// Write the `received` secrets.
    store,
    /// Report that no member has sent the secrets.
    warn,
    restart,
  };

  explicit secret_transfer(options x);

  /// `list` is the committed member list as this node knows it, or null.
  void on_link(const peer::link_state& x, const member_list* list);
  void on_batch(const peer::batch& x, const member_list* list);

  /// Repeats open requests, and returns the next action. Call it periodically,
  /// and again after each action. `must_restart` is true if the node needs a
  /// higher boot number.
  action next(const member_list* list, bool must_restart, std::int64_t now_ms);

  /// Sets the secrets that joining nodes get from now on.
  void offer(const secret_set& own) {
    options_.own = own;
  }

  /// Returns the batches to send, and forgets them.
  std::vector<peer::batch> take();

  /// Shape: `next` must have returned `action::store`.
  const secret_set& received() const {
    return *received_;
  }

private:
  struct link {
    std::uint64_t epoch = 0;
    std::string data_uuid;
  };

  bool is_listed_as(member_state state, const member_list* list) const;
  action decide(bool joins, const member_list* list);
  void ask(node_id node, const link& over);

  options options_;
  /// The links to peers that support this service.
  std::map<node_id, link> links_;
  std::vector<peer::batch> out_;
  std::optional<secret_set> received_;
  std::optional<std::int64_t> give_up_ms_;
  bool warned_ = false;
};

} // namespace jindou::app
