#pragma once

#include "storage/state/rules/rule_context.hpp"

namespace jindou::storage {

/// Applies read and delivery marks.
class mark_rules : public rule_context {
public:
  /// Marks ask for a trim of the log at most once in this many entries, because
  /// each request makes retention scan the group's channels. It is a part of
  /// the log format.
  static constexpr raft::log_index entries_per_trim = 256;

  using rule_context::rule_context;

  result<void> on(const command::marks_put& x);

private:
  result<void> raise(const command::receipt_mark& x);
  result<void> raise(const command::conversation_mark& x);
};

} // namespace jindou::storage
