#pragma once

#include "messages/basics/errc.hpp"
#include "messages/basics/ids.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <mutex>
#include <string>
#include <vector>

namespace jindou::actors {

/// A stream event that this node has answered. It never has the content.
struct stream_trace {
  /// The stored id.
  channel_key channel;
  std::string from_uid;
  /// The `event_type` and the `event_key`.
  std::string type, key;
  message_id id = 0;
  errc verdict = errc::none;
  /// The start, and the ends of three waits: for the search of the message, for
  /// the channel actor, and for the Raft log.
  /// Units: microseconds of the steady clock.
  std::int64_t began_us = 0, found_us = 0, proposed_us = 0, ended_us = 0;
};

/// An event that takes this long counts as slow.
constexpr std::int64_t slow_stream_event_us = 100'000;

/// The recent stream events, within a limit of bytes. One answer has hundreds
/// of events, so they do not share the memory of the messages. For the same
/// reason, half of the limit is only for slow and rejected events. Any thread
/// may call the functions.
class stream_traces {
public:
  explicit stream_traces(std::size_t bytes_max) : part_bytes_(bytes_max / 2) {
    // nop
  }

  bool is_on() const {
    return part_bytes_ > 0;
  }

  /// Drops the oldest events of the same half if the memory is full.
  void add(stream_trace x);

  /// Returns the events for which `wanted` is true, in no special order.
  std::vector<stream_trace>
  find(const std::function<bool(const stream_trace&)>& wanted) const;

private:
  struct part {
    std::deque<stream_trace> events;
    std::size_t bytes = 0;
  };

  const std::size_t part_bytes_;
  mutable std::mutex mx_;
  part usual_, notable_;
};

} // namespace jindou::actors
