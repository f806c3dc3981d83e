#pragma once

#include "messages/chat/pins/pin_tables.hpp"
#include "storage/state/rules/rule_context.hpp"

namespace jindou::storage {

/// Applies the command that pins a message.
class pin_rules : public rule_context {
public:
  using rule_context::rule_context;

  result<void> on(const command::pin_put& x);

private:
  result<void> change(const command::pin_put& x);
  result<errc> add(const command::pin_put& x);
  void store(const command::pin_put& x);
  bool is_protected(const channel_key& channel,
                    const std::string& pinned_by) const;
  bool may_remove(const command::pin_put& by, const keyed::pin_row& x) const;
};

// These functions find no channel, so a pointer to one stays valid. `index` is
// that of the entry which is being applied.

/// Returns a row with the version 0 if the channel has never had a pin.
result<keyed::pin_state_row> pin_state_of(state& in,
                                          const channel_key& channel);

/// Makes devices load the pins again, if the channel has ever had one.
result<void> note_changed_pins(state& in, raft::log_index index,
                               const channel_key& channel);

/// The same, if the message `seq` is pinned.
result<void> note_edit_of_pin(state& in, raft::log_index index,
                              const channel_key& channel, message_seq seq);

/// Deletes the pins of the messages from `first` to `last`.
result<void> drop_pins(state& in, raft::log_index index,
                       const channel_key& channel, message_seq first = 1,
                       message_seq last = UINT32_MAX);

} // namespace jindou::storage
