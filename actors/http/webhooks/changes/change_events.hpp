#pragma once

#include "actors/node_api/node_call.hpp"
#include "actors/services/log_feeds/hook.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

/// Reads the events that `change_feed` sends.
namespace jindou::actors::webhooks {

struct change_event {
  change_number change = 0;
  /// Units: ms since 1970.
  std::uint64_t time = 0;
  /// The element of the request's body.
  std::string json;
  /// Names the event in the log.
  std::string description;
  /// The events of one chat keep their order. A report is a chat of its own.
  channel_key chat = {};
};

/// The members mean the same as in `revision_page`.
struct change_event_page {
  std::vector<change_event> events;
  change_number passed = 0;
  change_number latest = 0;
};

/// Selects the first `limit` changes of a Raft group after a change number.
struct change_range {
  group_id group = 0;
  change_number after = 0;
  std::size_t limit = 0;
};

/// Reads the events of a hook from what this node has applied.
/// Shape: `reports_changes(which)` is true.
waiting<result<change_event_page>>
read_change_events(node_call call, hook which, change_range range);

} // namespace jindou::actors::webhooks
