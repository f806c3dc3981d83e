#pragma once

#include "actors/basics/recording/traces.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/table.hpp"
#include "actors/inspection/trace_queries/slow.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace jindou::actors::inspection {

/// The default and the maximum of `tap --for`, and the default of `tap --max`.
constexpr std::chrono::seconds tap_time_default{60}, tap_time_max{600};
constexpr std::int64_t tap_events_default = 500;

/// Specifies the user or channel that `tap` watches, and the time range.
struct tap_question {
  actor_name of;
  /// The user's connections that are open now. Empty for a channel.
  std::vector<connection_id> open;
  /// The time range on the steady clock. `after_us` is exclusive, and
  /// `until_us` is inclusive.
  std::int64_t after_us = 0;
  std::int64_t until_us = 0;
  /// Further messages of the channel. The traces connect a message with its
  /// channel only on the node where it was sent.
  std::vector<message_id> stored = {};
};

/// Collects the trace events of one user or channel in a time range, sorted by
/// time. Pure.
class tapped {
public:
  struct event {
    std::int64_t at_us = 0;
    std::string what;
    std::string channel;
    message_id id = 0;
    std::string about;
  };

  tapped(const trace_memory::view& from, const tap_question& what);

  /// Adds the stream events that the user has sent, or those of the channel.
  void add_stream_events(const stream_traces& from);

  const std::vector<event>& all() const {
    return all_;
  }

private:
  void know(const trace& x);
  void know_ids(const trace& x);
  void read(const trace& x);
  void read_arrival(const trace& x);
  void read_trips(const trace& x, std::size_t first, const char* what);
  void read_full_push(const trace& x);
  void read_answers(const trace& x);
  void read_push(const trace& x);
  void read_link(const trace& x);
  void note(const trace& x, std::string what, message_id id = 0,
            std::string about = {});
  bool is_mine(const read_trace& x) const;

  const tap_question& what_;
  std::set<trip_id> trips_;
  std::set<message_id> ids_;
  std::set<connection_id> links_;
  /// The two ids of each `late` record.
  std::vector<std::pair<message_id, message_id>> late_;
  std::vector<event> all_;
};

/// Returns a table of the first `limit` events.
table rows_of(const std::vector<tapped::event>& all, std::size_t limit,
              const clock_pair& now);

} // namespace jindou::actors::inspection
