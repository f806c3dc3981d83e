#pragma once

#include "apps/bench/network/chat/chat.hpp"
#include "apps/bench/network/idle.hpp"
#include "apps/bench/results/process_io.hpp"

#include <algorithm>

namespace jindou::bench {

/// The sums of all nodes. They share one disk, so its counter is taken once.
struct server_usage {
  double seconds = 0;
  double memory = 0;
  process_io io;

  /// Adds the figures of the run that began with `before`.
  void report_since(const server_usage& before, double run_seconds,
                    double messages, report& to) const {
    const auto used = seconds - before.seconds;
    to.at("chat.server", "% of a core")
      .runs.push_back(100 * used / run_seconds);
    to.at("chat.server_per_message", "us")
      .runs.push_back(1e6 * used / std::max(messages, 1.0));
    to.at("chat.memory", "MB").runs.push_back(memory / 1e6);
    io.report_since(before.io, run_seconds, messages, to);
  }
};

inline server_usage usage_of(const chat_options& options) {
  server_usage res{process_seconds(options.pid),
                   resident_bytes(options.pid).value_or(0),
                   process_io::of(options.pid)};
  for (const auto& x : options.peers) {
    const auto io = process_io::of(x.pid);
    res.seconds += process_seconds(x.pid);
    res.memory += resident_bytes(x.pid).value_or(0);
    res.io.written += io.written;
    res.io.read += io.read;
    res.io.read_calls += io.read_calls;
  }
  return res;
}

} // namespace jindou::bench
