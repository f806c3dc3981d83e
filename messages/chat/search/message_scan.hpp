#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/log/entries/record.hpp"
#include "messages/log/entries/store.hpp"
#include "messages/log/queries/data_owner.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// The search for a message whose channel is unknown. No index has message ids
/// or client message numbers, so it reads the rows of this node's store.
namespace jindou {

/// The place at which a scan continues. It is valid only on one node. A scan
/// reads the edited messages first, because their log rows can be erased. It
/// then reads the log from its end to its beginning.
struct message_scan_cursor {
  /// The log rows below this position are left. 0 while revisions are read.
  position below = 0;
  /// The key of the last revision that was read.
  std::uint64_t channel = 0;
  message_seq seq = 0;

  bool operator==(const message_scan_cursor&) const = default;
};

/// A log entry with the wanted id or number. It may be a duplicate, or belong
/// to a message that was deleted. Only the applier knows that.
struct message_candidate {
  group_id group = 0;
  record::log_index index = 0;

  bool operator==(const message_candidate&) const = default;
};

struct message_scan_page {
  std::vector<message_candidate> candidates;
  /// Empty if the scan is complete.
  std::optional<message_scan_cursor> next;
  std::uint64_t rows_read = 0;
  /// The log time that the scan has reached, or 0. Units: ms since 1970.
  std::uint64_t reached_ms = 0;
  /// The share of the log that this page and the earlier ones cover, 0 to 1.
  double progress = 0;
};

struct message_scan {
  /// A client message number.
  std::string number;
  /// A message id that matches too, or 0.
  message_id id = 0;
  message_scan_cursor from = {};
  /// Shape: at least 1.
  std::size_t candidates_max = 1;
  reply_ptr<message_scan_page> answer = {};
};

inline data_owners owner_of(const message_scan&) {
  return data_owner::all();
}

} // namespace jindou
