#pragma once

#include "storage/backup/restore/sources/backup_source.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace jindou::storage {

/// What the operator asks for. Units: ms since 1970.
struct wanted_moment {
  /// Without a value, the newest moment.
  std::optional<std::uint64_t> until_ms;
  /// Empty if the operator names none.
  std::string history = {};
  std::uint64_t now_ms = 0;
};

struct chosen_moment {
  restorable_span span;
  /// The wanted time, or the end of the span if that is earlier.
  std::uint64_t until_ms = 0;
  /// True if it is the end of a span after which the node has written more.
  bool precedes_gap = false;

  /// True if a gap in the log has cost changes that the operator wants. Backups
  /// that were made without a log promise only their own moments.
  bool lacks_changes() const {
    return precedes_gap && span.ends_at_gap && !span.id.empty();
  }
};

/// Decides which span a restore reads. Pure.
class span_choice {
public:
  explicit span_choice(std::vector<restorable_span> all);

  /// Returns the moment in each history that can be meant, and has it. There is
  /// at least one.
  /// Errors: a sentence, for example for a time in a gap.
  jindou::result<std::vector<chosen_moment>, std::string>
  candidates(const wanted_moment& x) const;

  /// Errors: likewise, and also for candidates that are not of one cluster.
  jindou::result<chosen_moment, std::string>
  choose(const wanted_moment& x) const;

  /// Returns a table with one line for each span, the oldest first.
  std::string table() const;

  const std::vector<restorable_span>& all() const {
    return all_;
  }

private:
  jindou::result<std::vector<chosen_moment>, std::string>
  unsuperseded_moments(const wanted_moment& x) const;
  std::string advice_after(const chosen_moment& rejected,
                           const wanted_moment& x) const;
  bool is_followed_by_gap(const restorable_span& x) const;

  std::vector<restorable_span> all_;
};

} // namespace jindou::storage
