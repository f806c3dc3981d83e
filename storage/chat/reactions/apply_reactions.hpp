#pragma once

#include "messages/chat/reactions/reaction_tables.hpp"
#include "storage/state/rules/rule_context.hpp"

#include <optional>
#include <string>

namespace jindou::storage {

/// Applies the commands that change reactions.
class reaction_rules : public rule_context {
public:
  using rule_context::rule_context;

  result<void> on(const command::reaction_put& x);
  result<void> on(const command::reaction_drop& x);

private:
  using reaction = keyed::reaction_row;
  using maybe_reaction = std::optional<reaction>;

  result<maybe_reaction> find(const channel_key& channel, message_seq seq,
                              const std::string& uid);
  result<std::uint32_t> users_of(const reaction& x);
  result<void> count(const reaction& x, int more);
  result<void> remove(const reaction& x);
  result<void> replace(const maybe_reaction& old, reaction x);
  result<void> tally(const maybe_reaction& old, const reaction& x,
                     bool is_tallied);
  result<void> note_without_user(const reaction& change);
};

/// Checks whether a message takes a reaction or a vote.
/// Returns `errc::frozen`, `errc::not_found` or `errc::none`.
result<errc> objection_to_feedback(state& in, const channel_key& channel,
                                   message_seq seq, bool by_user);

/// Returns the channel's next reaction number, or 0 if none is left. It reports
/// the change of the entry `index` for the notices and the catch-up.
result<std::uint32_t> take_reaction_number(state& in, raft::log_index index,
                                           const channel_key& channel);

} // namespace jindou::storage
