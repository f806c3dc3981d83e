#pragma once

#include "messages/catalog/look_up.hpp"
#include "messages/pools/history.hpp"

#include <optional>
#include <string>
#include <vector>

namespace jindou::actors {

/// Names individual messages of one channel.
struct message_query {
  /// The channel, with the id under which it is stored.
  channel_key channel;
  std::vector<message_seq> seqs = {};
  std::vector<message_id> ids = {};
  std::vector<std::string> client_msg_nos = {};
  /// If true, an id or a sequence number also finds a tombstone.
  bool with_deleted = false;
  /// If true, an id also finds an expired message that is not removed yet.
  bool with_expired = false;
};

/// A binary search for one message in a channel. Each read halves the remaining
/// range of sequence numbers, `left`. Pure.
struct bisection {
  seq_span left;
  /// The message id to find. 0 accepts any message in the range.
  message_id id = 0;
  std::optional<stored_message> found = {};
  bool with_deleted = false;
  bool with_expired = false;

  bool done() const {
    return found || left.first > left.last;
  }

  /// Returns the range that the binary search reads next. The read yields the
  /// first message that is not corrupt in the upper half of the remaining
  /// range.
  history_range next(const channel_key& channel) const;

  /// Narrows the search with the result of reading the range from `next`.
  void take(const history& read);
};

} // namespace jindou::actors
