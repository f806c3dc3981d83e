#pragma once

#include "apps/bench/network/accounts.hpp"
#include "apps/bench/network/conductor.hpp"
#include "apps/bench/results/figure.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace jindou::bench {

/// A further node of the server's cluster.
struct chat_peer {
  int pid = 0;
  client::endpoint server;
  http_access client_api;
};

struct chat_options {
  client::endpoint server;
  http_access http;
  /// Where `/metrics` tells how far the webhooks are behind.
  std::optional<client::endpoint> monitor;
  plan when;
  std::uint32_t users = 10'000; // online; a multiple of 100
  std::uint64_t rate = 1'000;   // stored messages per second
  unsigned steps = 7;           // of the search for the highest rate
  std::uint64_t seed = 1;
  /// If true, the groups of 1,000 get no messages after the set-up.
  bool without_large_groups = false;
  /// If true, all events after the set-up are stored one-to-one messages.
  bool only_one_to_one = false;
  int pid = 0; // of the server
  /// The following three features need it.
  http_access client_api;
  /// The receivers in chats of up to this many members report reading.
  std::uint32_t marked_members_max = 0;
  bool reactions = false;
  bool watching = false;
  /// If true, the growth of the store is measured. It needs `monitor`.
  bool store = false;
  /// The connections go to all nodes in turn, and their costs are summed.
  std::vector<chat_peer> peers;

  const client::endpoint& server_of(std::size_t connection) const {
    const auto i = connection % (peers.size() + 1);
    return i == 0 ? server : peers[i - 1].server;
  }

  const http_access& client_api_of(std::size_t connection) const {
    const auto i = connection % (peers.size() + 1);
    return i == 0 ? client_api : peers[i - 1].client_api;
  }

  /// If true, the users also read through the client API, fetch the reactions
  /// of which they get a notice, sync periodically, and try again after a
  /// temporary failure.
  bool like_our_client() const {
    return !http.jwt_secret.empty();
  }
};

/// Runs the load of a chat service at a fixed rate, and then searches for the
/// highest rate at which every P99 is below 50 ms. Checks that each message is
/// acknowledged and reaches every online receiver once.
/// Errors: says in `fault` why there is no figure.
report run_chat(chat_options options, std::string& fault);

} // namespace jindou::bench
