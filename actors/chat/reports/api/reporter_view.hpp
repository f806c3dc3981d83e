#pragma once

#include "actors/http/api/http_call.hpp"
#include "messages/chat/history/command_tables.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace jindou::actors::http {

/// The messages of a chat that a user may report: those that the user may read,
/// and those of an earlier membership. Otherwise an offender could insult a
/// member and then remove her. Only moderators see what is copied.
class reporter_view {
public:
  /// The limits of a user also apply when the back end files the report.
  /// Errors: `not_subscribed` if the user has never been able to read the chat.
  static waiting<result<reporter_view>> read(http_call& call, std::string uid,
                                             channel_key chat);

  bool has(const stored_message& x) const;

  /// Returns the last `limit` messages before `seq`, or before the end if `seq`
  /// is 0. The oldest is first.
  waiting<result<std::vector<stored_message>>>
  read_before(node_call& call, message_seq seq, std::size_t limit) const;

private:
  void prepend_newest(std::vector<stored_message>& to,
                      const std::vector<stored_message>& page,
                      std::size_t limit) const;
  waiting<result<message_seq>> last_sent_by(node_call& call, std::uint64_t time,
                                            message_seq last) const;

  channel_key chat_;
  /// The user may read the messages after this one. It is empty for a former
  /// member.
  std::optional<message_seq> hidden_to_;
  /// The memberships that have ended, the oldest first.
  std::vector<keyed::membership_row> ended_;
};

} // namespace jindou::actors::http
