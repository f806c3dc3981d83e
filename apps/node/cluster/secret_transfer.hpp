#pragma once

#include "messages/peers/member_list.hpp"
#include "messages/peers/peer.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::app {

/// The manager token, the shell's look and operate secrets, the webhook
/// secret, the moderators' secret, the key of Web Push and the text of the file
/// with the JWT secrets. An empty string means that the node has no such
/// secret. The order is part of the protocol between nodes.
using secret_set = std::array<std::string, 7>;

constexpr std::size_t webhook_secret_place = 3;
constexpr std::size_t web_key_place = 5;
constexpr std::size_t jwt_secrets_place = 6;

constexpr std::size_t jwt_secrets_bytes_max = 32'768;

/// Passes the secrets of a cluster to a node that joins it, and decides when
/// that node restarts. It also lets active members agree on a generated webhook
/// secret: the first of them keeps its own, and the others fetch it. Every
/// member runs both sides. Pure.
class secret_transfer {
public:
  /// How long a joining node waits before it continues with the secrets that it
  /// has generated. It never continues without an awaited one.
  static constexpr std::int64_t patience_ms = 10'000;

  struct options {
    node_id self = 0;
    std::string data_uuid;
    secret_set own = {};
    /// True if this node has generated or still lacks one of its secrets.
    bool generated = false;
    /// True if an earlier start has got `action::remember`.
    bool due = false;
    /// True if the webhook secret is generated, and not yet that of the
    /// cluster.
    bool wants_webhook_secret = false;
    /// The places of the secrets that this node lacks and cannot generate.
    std::vector<std::size_t> awaited = {};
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
    /// The webhook secret of this node becomes that of the cluster.
    keep_webhook_secret,
    /// Write the `received_webhook_secret`, and sign with it.
    store_webhook_secret,
  };

  explicit secret_transfer(options x);

  /// `list` is the committed member list as this node knows it, or null.
  void on_link(const peer::link_state& x, const member_list* list);
  void on_batch(const peer::batch& x, const member_list* list);

  /// Repeats open requests, and returns the next action. Call it periodically,
  /// and again after each action. `must_restart` is true if the node needs a
  /// higher boot number.
  action next(const member_list* list, bool must_restart, std::int64_t now_ms);

  /// True if this node has joined, and lacks a secret that clients depend on.
  bool is_incomplete() const {
    return options_.due && !options_.awaited.empty();
  }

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

  /// Shape: `next` must have returned `action::store_webhook_secret`.
  const std::string& received_webhook_secret() const {
    return options_.own[webhook_secret_place];
  }

private:
  struct link {
    std::uint64_t epoch = 0;
    std::string data_uuid;
  };

  bool is_listed_as(member_state state, const member_list* list) const;
  action decide(bool joins, const member_list* list);
  void ask_members(bool joins, const member_list* list);
  action next_for_webhook_secret(const member_list* list);
  void receive(std::string_view text);
  void respond(node_id node, const link& over, std::uint8_t wanted,
               const member_list* list);
  secret_set offered(const member_list* list) const;
  void send(node_id node, const link& over, std::uint8_t kind,
            shared_bytes body = {});

  options options_;
  /// The links to peers that support this service.
  std::map<node_id, link> links_;
  std::vector<peer::batch> out_;
  std::optional<secret_set> received_;
  std::string webhook_secret_;
  std::optional<std::int64_t> give_up_ms_;
  bool warned_ = false;
};

} // namespace jindou::app
