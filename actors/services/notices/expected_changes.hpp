#pragma once

#include "messages/basics/ids.hpp"
#include "messages/log/changes/chat_change.hpp"

#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace jindou::actors {

/// The changes that connections are about to cause, and whose result they know.
/// Such a connection needs no notice. Pure.
class expected_changes {
public:
  struct update {
    /// If true, all earlier changes are no longer expected.
    bool clears = false;
    /// A change without a connection is no longer expected.
    std::vector<std::pair<chat_change, std::optional<connection_id>>> changes
      = {};
  };

  void apply(const update& x) {
    if (x.clears)
      all_.clear();
    for (const auto& [change, connection] : x.changes) {
      if (connection)
        all_.insert_or_assign(change, *connection);
      else
        all_.erase(change);
    }
  }

  /// Returns the connection that has caused `x`, only once.
  std::optional<connection_id> take(const chat_change& x) {
    const auto found = all_.extract(x);
    return found ? std::optional{found.mapped()} : std::nullopt;
  }

private:
  std::map<chat_change, connection_id> all_;
};

} // namespace jindou::actors
