#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/reply.hpp"
#include "messages/pools/event.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

/// Requests that keep, list and drop events whose handler failed twice.
namespace jindou {

/// An event that failed twice and was set aside.
struct quarantine_row {
  std::string actor;
  event_type event = event_type::connect;
  std::string reason;
  byte_vector body;
};
using quarantine_row_ptr = std::shared_ptr<const quarantine_row>;

/// One of them as it is kept, without its bytes.
struct quarantined_event {
  std::int64_t no = 0;
  /// Milliseconds since 1970.
  std::int64_t at_ms = 0;
  std::string actor;
  event_type event = event_type::connect;
  std::string reason;
  std::uint64_t body_bytes = 0;
};

/// Asks for what was set aside, or gives up one of it.
struct quarantine_order {
  enum class act { list, drop };

  act what = act::list;
  /// Names one event; 0 lists all of them.
  std::int64_t no = 0;
  /// Those listed or dropped, the newest first.
  reply_ptr<std::vector<quarantined_event>> answer;
};
using quarantine_order_ptr = std::shared_ptr<const quarantine_order>;

} // namespace jindou
