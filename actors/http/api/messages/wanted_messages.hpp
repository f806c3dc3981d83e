#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/log/look_up.hpp"
#include "messages/pools/history.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Parses the requests that look up individual messages. Pure.
namespace jindou::actors::http {

struct wanted_messages {
  /// The channel, with the id under which it is stored.
  channel_key channel;
  std::vector<message_seq> seqs;
  std::vector<message_id> ids;
  std::vector<std::string> client_msg_nos;
  /// If true, an id or a sequence number also finds a tombstone.
  bool with_deleted = false;
  std::string login_uid = {};
  /// Overrides the option `http.peer-channel-id`.
  std::optional<bool> peer_channel_id = {};
};

/// Reads `message_seqs`, `message_ids` and `client_msg_nos`.
void read_wanted_lists(json_fields& x, wanted_messages& to);

/// Parses the body of POST /messages.
wanted_messages parse_wanted_messages(json_fields& x);

/// Parses the body of POST /message.
wanted_messages parse_wanted_message(json_fields& x);

/// Parses the query of GET /message/byclientmsgno.
result<wanted_messages, bad_request>
parse_wanted_number(std::string_view query);

/// Parses the query of GET /channel/last_message. The result names no message.
result<wanted_messages, bad_request> parse_wanted_last(std::string_view query);

/// A binary search for one message in a channel. Each read halves the remaining
/// range of sequence numbers, `left`.
struct bisection {
  seq_span left;
  /// The message id to find. 0 accepts any message in the range.
  message_id id = 0;
  std::optional<stored_message> found = {};
  bool with_deleted = false;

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

} // namespace jindou::actors::http
