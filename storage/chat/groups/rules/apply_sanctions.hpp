#pragma once

#include "storage/state/rules/rule_context.hpp"

namespace jindou::storage {

/// Applies the commands of `sanction_commands.hpp`.
class sanction_rules : public rule_context {
public:
  using rule_context::rule_context;

  /// Call this before every command. It rejects the addition of a barred user
  /// with `errc::version_conflict`: the proposer has missed the bar, and must
  /// plan again. It also deletes the links that the command could revive.
  result<void> prepare(const command::any& x);

  result<void> on(const command::bar_put& x);
  result<void> on(const command::sanctions_keep& x);

private:
  result<bool> adds_barred_user(const channel_key& group,
                                const command::any& x);
  result<void> keep_bar(const command::sanctions_keep& x);
  result<void> keep_exclusion(const command::sanctions_keep& x);
  result<bool> was_member_at_erasure(const command::sanctions_keep& x);
  template <class Row>
  result<void> put_kept(const Row& x);
};

/// Call this when the Raft group has got a higher feature level than `before`.
result<void> begin_noted_leaves(state& in, const record::head& head,
                                feature_level before);

/// Call this when the ban of the channel (uid, person) ends.
result<void> note_lifted_ban(state& in, const channel_key& user);

} // namespace jindou::storage
