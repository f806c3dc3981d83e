#pragma once

#include "actors/by_group.hpp"
#include "actors/channel/subscriber_set.hpp"
#include "actors/proposals.hpp"

#include <string>
#include <vector>

namespace jindou::actors {

/// Opens conversations with one channel for the receivers that have none, as
/// far as is known here. Whose group refuses is tried again with the next
/// message. Pure.
class conversation_opener {
public:
  conversation_opener(channel_key channel, group_of_user group_of,
                      propose_fun send);

  /// Begins to open those of `receivers`, who have read the commands up to
  /// `last_seq`. False: all have one. Shape: not `busy()`.
  bool open(const std::vector<subscriber_set::part>& receivers,
            const subscriber_set& subscribers, message_seq last_seq);

  /// Takes the answer to one of its proposals. False: it is to another.
  bool settle(const applied_batch& x);

  bool busy() const {
    return !window_.empty();
  }

  /// Whether somebody was left without by the last `open`.
  bool refused() const {
    return !refused_.empty();
  }

private:
  channel_key channel_;
  group_of_user group_of_;
  propose_fun send_;
  subscriber_set known_;
  /// Will be known, but for those whose group has refused.
  subscriber_set asked_;
  std::vector<std::string> refused_;
  /// What the conversations being opened have read: of those that were refused
  /// first, what was there then.
  message_seq read_to_ = 0;
  proposal_window window_;
};

} // namespace jindou::actors
