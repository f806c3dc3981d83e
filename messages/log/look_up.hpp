#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/log/message_event.hpp"
#include "messages/log/retention.hpp"

#include <map>
#include <string>
#include <variant>
#include <vector>

/// What only back ends ask of the APPLIER. Each answer is a short step, since
/// all that is to be applied waits for it.
namespace jindou {

/// Asks for the streams of messages, each sorted by key.
/// Shape: answers for the first of `client_msg_nos` and as many more as are
///        read quickly, in their order.
struct fetch_streams {
  channel_key channel;
  std::vector<std::string> client_msg_nos;
  reply_ptr<std::vector<std::vector<stream_state>>> answer;
};

/// Seqs `first`...`last`, among which ids rise.
struct seq_span {
  message_seq first = 1;
  message_seq last = 0;

  bool operator==(const seq_span&) const = default;
};

/// Asks where in a channel each of these ids can be.
struct fetch_id_spans {
  channel_key channel;
  std::vector<message_id> ids;
  reply_ptr<std::vector<seq_span>> answer;
};

/// Messages whose client message number may be one of those asked for.
struct number_candidates {
  /// The newest first.
  std::vector<message_seq> seqs;
  /// Nobody has looked at the messages up to here yet.
  message_seq rest = 0;
};

/// Asks for candidates from `up_to` downwards.
struct fetch_candidates {
  channel_key channel;
  std::vector<std::string> client_msg_nos;
  message_seq up_to = ~message_seq{0};
  reply_ptr<number_candidates> answer;
};

/// Asks how far somebody has read who has `unread` messages left up to seq
/// `last`. Expired ones do not count.
struct fetch_read_to {
  channel_key channel;
  message_seq last = 0;
  message_seq unread = 0;
  reply_ptr<message_seq> answer;
};

/// Asks for what a `control_put` has left in the group that would keep a user
/// of that name; empty: nothing.
struct fetch_note {
  std::string name;
  reply_ptr<std::string> answer;
};

/// Asks for the retention of a channel; without an id, of its type.
struct fetch_retention {
  channel_key channel;
  reply_ptr<retention_view> answer;
};

using control_values = std::map<std::string, std::string>;

/// Asks for all values of the control group, which are few.
struct fetch_control {
  reply_ptr<control_values> answer;
};

/// One of them. A struct can be declared ahead.
struct look_up {
  std::variant<fetch_streams, fetch_id_spans, fetch_candidates, fetch_read_to,
               fetch_note, fetch_retention, fetch_control>
    what;
};

} // namespace jindou
