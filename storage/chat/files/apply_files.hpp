#pragma once

#include "storage/chat/files/file_holds.hpp"
#include "storage/state/rules/rule_context.hpp"

namespace jindou::storage {

/// Applies the commands that make, revoke and sweep the holds of files.
class file_rules : public rule_context {
public:
  using rule_context::rule_context;

  result<void> on(const command::hold_put& x);
  result<void> on(const command::holds_revoke& x);
  result<void> on(const command::holds_sweep& x);
  result<void> on(const command::uses_recount& x);

private:
  void sweep(const keyed::file_hold_row& old, command::sweep_result found);
  void move_to(const keyed::file_hold_row& old, keyed::hold_phase phase,
               std::uint64_t waits_from);
  result<void> count_file(keyed::hold_phase event, std::uint64_t size);

  file_holds holds_{state_, head_};
};

/// Runs when a group rises from feature level 5, at which some messages have
/// not counted as uses of their files.
result<void> request_recount_of_uses(state& in);

} // namespace jindou::storage
