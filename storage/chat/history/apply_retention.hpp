#pragma once

#include "messages/chat/history/retention.hpp"
#include "storage/state/rules/rule_context.hpp"

namespace jindou::storage {

/// Applies the commands that hide and remove messages and that trim the log.
class retention_rules : rule_context {
public:
  using rule_context::rule_context;

  result<void> on(const command::messages_hide& x);
  result<void> on(const command::messages_remove& x);
  result<void> on(const command::message_expire& x);
  result<void> on(const command::log_trim& x);
};

/// Returns the retention policies of a channel, and the sequence numbers up to
/// which retention has hidden its messages from reads and removed them. If
/// `key.id` is empty, returns only the policy of the channel type.
result<retention_view> retention_of(state& in, const channel_key& key);

/// Makes the group's leader trim the log up to the index `to`. That erases the
/// entries which stored no message, together with the payloads in them. At the
/// first feature level, these entries wait until a message is hidden.
/// Shape: `to` is the entry that is being applied, or the one before it.
void request_trim(cut_row& mark, raft::log_index to);

} // namespace jindou::storage
