#pragma once

#include "actors/pools/by_group.hpp"
#include "actors/pools/channel/members/subscriber_set.hpp"
#include "actors/pools/proposals.hpp"

#include <string>
#include <vector>

namespace jindou::actors {

/// Makes sure that each receiver of a channel has a conversation (the user's
/// read state) for that channel. It proposes one for every receiver that is not
/// known to have it. If a Raft group rejects the proposal, its users are
/// retried with the next message. Pure.
class conversation_opener {
public:
  conversation_opener(channel_key channel, group_of_user group_of,
                      propose_fun send);

  /// Starts to create the missing conversations of `receivers`. In a command
  /// channel, messages up to `last_seq` count as read in the new conversations.
  /// Returns false if no conversation is missing.
  /// Shape: `busy()` must be false.
  bool open(const std::vector<subscriber_set::part>& receivers,
            const subscriber_set& subscribers, message_seq last_seq);

  /// Handles the response to a proposal. Returns false if this object did not
  /// send that proposal.
  bool settle(const applied_batch& x);

  bool busy() const {
    return !window_.empty();
  }

  /// True if the last `open` failed to create at least one conversation.
  bool refused() const {
    return !refused_.empty();
  }

  /// Returns the error for a message that needs the rejected conversations.
  /// That message was not proposed, so its result is never unknown.
  errc refusal() const {
    return disk_full_ ? errc::disk_full : errc::unavailable;
  }

private:
  channel_key channel_;
  group_of_user group_of_;
  propose_fun send_;
  subscriber_set known_;
  /// The users that will have a conversation if all proposals in flight
  /// succeed. When all responses have arrived, this set without the rejected
  /// users (`refused_`) replaces `known_`.
  subscriber_set asked_;
  std::vector<std::string> refused_;
  bool disk_full_ = false;
  /// In a command channel, new conversations count as read up to this sequence
  /// number. The number does not advance while rejected users wait for a retry,
  /// so that they miss no command message.
  message_seq read_to_ = 0;
  proposal_window window_;
};

} // namespace jindou::actors
