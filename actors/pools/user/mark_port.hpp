#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/basics/result.hpp"
#include "messages/raft/write_deadline.hpp"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors {

/// The mark of one chat, as the user has sent it.
struct asked_mark {
  channel_key named;
  /// The stored id. It is empty if the name cannot be that of a user's chat.
  channel_key channel;
  message_seq read_seq = 0;
  /// It is at least `read_seq`.
  message_seq delivered_seq = 0;
};

/// The command `markRead` of one connection.
struct mark_command {
  connection_id connection = 0;
  std::string uid;
  std::vector<asked_mark> marks;
  /// It succeeds when this node has applied the marks.
  reply_ptr<void> answer;
  write_deadline deadline = no_write_deadline;
  /// The service numbers the commands that it takes.
  std::uint64_t number = 0;
};

/// How a user actor passes the command `markRead` to the service that stores
/// marks. Any thread may call these functions.
class mark_port {
public:
  virtual ~mark_port() = default;

  /// Counts a payload that may be a command. Returns false if it must be taken
  /// as a message.
  virtual bool admits_payload(const std::string& uid, std::size_t bytes) = 0;

  /// Reads a payload that a user has sent to the system account.
  /// Errors: `errc::unsupported` if it is not the command `markRead`.
  virtual result<std::vector<asked_mark>> parse(std::string_view payload,
                                                const std::string& uid) const
    = 0;

  /// Errors: the command fails with `errc::rate_limited` beyond the user's
  ///         rate, with `errc::busy` if too many marks wait, and otherwise with
  ///         the error of a read or a proposal.
  virtual void take(mark_command x) = 0;
};

} // namespace jindou::actors
