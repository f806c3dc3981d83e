#pragma once

#include "messages/chat/polls/fetch_polls.hpp"
#include "storage/state/rules/rule_context.hpp"

namespace jindou::storage {

/// Applies the commands that change polls. A change takes a reaction number and
/// has a row in the feed of reactions, so it reaches clients in the same ways.
/// That row names no user.
class poll_rules : public rule_context {
public:
  using rule_context::rule_context;

  result<void> on(const command::vote_put& x);
  result<void> on(const command::poll_close& x);

  /// Takes a `vote_row` that an erasure has deleted out of an open poll.
  result<void> on_erased(row_values vote);

private:
  result<void> store(keyed::poll_row x);
};

/// Makes the channel's last message, `x`, a poll if its payload is one.
void add_poll(state& in, const channel& of, const command::append_message& x);

result<listed_polls> view_of(const fetch_polls& what, state& of);

} // namespace jindou::storage
