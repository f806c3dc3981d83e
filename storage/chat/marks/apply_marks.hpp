#pragma once

#include "storage/state/rules/rule_context.hpp"

namespace jindou::storage {

/// Applies read and delivery marks.
class mark_rules : public rule_context {
public:
  // These constants are a part of the log format.

  /// Marks ask for a trim of the log at most once in this many entries, because
  /// each request makes retention scan the group's channels.
  static constexpr raft::log_index entries_per_trim = 256;

  /// From feature level 5 on, they ask only in the first seconds of a period.
  /// All groups share the pages of the log. If they trim at the same time, the
  /// eraser rewrites each page once, and not once for each group.
  static constexpr std::uint64_t trim_period_ms = 120'000;
  static constexpr std::uint64_t trim_window_ms = 5'000;

  /// This many entries do not wait for the next period.
  static constexpr raft::log_index entries_per_trim_max = 16'384;

  using rule_context::rule_context;

  result<void> on(const command::marks_put& x);

  /// Asks for a trim now and then. Without one, frequent small commands would
  /// soon take more space than the messages.
  void trim_if_due();

private:
  result<void> raise(const command::receipt_mark& x);
  result<void> raise(const command::conversation_mark& x);
};

} // namespace jindou::storage
