#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/log/look_up.hpp"
#include "messages/pools/history.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Requests for single messages. Pure.
namespace jindou::actors::http {

struct wanted_messages {
  /// The stored channel.
  channel_key channel;
  std::vector<message_seq> seqs;
  std::vector<message_id> ids;
  std::vector<std::string> client_msg_nos;
};

/// POST /messages.
wanted_messages parse_wanted_messages(json_fields& x);

/// POST /message.
wanted_messages parse_wanted_message(json_fields& x);

/// GET /message/byclientmsgno.
result<wanted_messages, bad_request>
parse_wanted_number(std::string_view query);

/// The search for one message, which halves the seqs with each one read.
struct bisection {
  seq_span left;
  /// 0: whichever is there.
  message_id id = 0;
  std::optional<stored_message> found = {};

  bool done() const {
    return found || left.first > left.last;
  }

  /// What to read: the first message from the middle on that is not damaged.
  history_range next(const channel_key& channel) const;

  /// Takes what was read.
  void take(const history& read);
};

} // namespace jindou::actors::http
