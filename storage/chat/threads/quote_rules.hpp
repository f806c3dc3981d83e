#pragma once

#include "messages/chat/threads/fetch_stale_quotes.hpp"
#include "messages/chat/threads/quotes.hpp"
#include "storage/chat/history/message_rows.hpp"
#include "storage/state/rules/rule_context.hpp"

/// Finds the quotes of messages that are gone, and removes them. Below feature
/// level 10, all of this does nothing.
namespace jindou::storage {

class quote_rules : rule_context {
public:
  using rule_context::rule_context;

  result<void> on(const command::quote_put& x);
  result<void> on(const command::quote_drop& x);

  /// Takes the message `x`, which this entry has just stored.
  result<void> on_stored(const command::append_message& x);

  /// Stores `next`, whose message is `x`, without the quotes of parents that
  /// are gone. Units: `time` is that of the message.
  result<void> revise(channel& of, revision_row next,
                      const command::append_message& x, std::uint64_t time);

private:
  result<void> note_quotes(channel& of, message_seq seq,
                           const command::append_message& x);
  result<void> store(channel& of, revision_row next,
                     const command::append_message& x, std::uint64_t time);
  result<void> drop_noted(channel& of, const keyed::quote_row& row,
                          const command::quote_drop& x);
  result<void> replace(channel& of, const command::quote_drop& x);
  result<void> forget(const channel& of, const keyed::quote_row& x);
  result<void> release_entry(const channel& of, message_seq parent);
};

/// Notes that the quotes of these messages are stale. Its work does not grow
/// with their number.
result<void> note_stale_quotes(const leaving_messages& x);

/// Runs when a group reaches feature level 10 with the entry `index`.
void request_quote_scan(state& in, raft::log_index index);

result<stale_quotes> view_of(const fetch_stale_quotes& what, state& of);

} // namespace jindou::storage
