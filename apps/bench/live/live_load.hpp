#pragma once

#include "apps/bench/live/live_protocol.hpp"
#include "apps/bench/network/conductor.hpp"
#include "apps/bench/network/http_lane.hpp"
#include "apps/bench/results/figure.hpp"

#include <CLI/App.hpp>

#include <chrono>
#include <cstddef>
#include <string>
#include <vector>

namespace jindou::bench {

struct live_options {
  std::string label = "jindou";
  client::endpoint server;
  /// Its `jwt_secret` signs the tokens of all clients.
  http_access http;
  live_protocol protocol;
  bool tls = false;
  int pid = 0;
  std::size_t viewers = 10'000;
  /// Units: messages per second.
  std::vector<std::size_t> rates{20, 100};
  /// The viewers arrive during the warm-up. Each rate then has one run.
  plan when;
};

/// Measures one live chat: the arrival of its viewers, and then the deliveries
/// at each rate. The report is sound if each viewer got each message once.
report run_live(const live_options& options, std::string& fault);

/// Adds the subcommand `live`.
void add_live(CLI::App& app, int& code);

} // namespace jindou::bench
