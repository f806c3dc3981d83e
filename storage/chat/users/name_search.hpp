#pragma once

#include "messages/log/queries/browse.hpp"

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace jindou::storage {

/// Finds one page of the profiles whose name contains a text. Names have no
/// index, so it scans each sorted source once, and for a limited number of
/// rows. The page ends at the last key up to which it has seen all of them.
/// Pure.
class name_search {
public:
  /// Shape: `limit` and `rows_per_source` are at least 1.
  name_search(const browse& what, std::size_t limit,
              std::size_t rows_per_source);

  /// Begins the next source, and returns the key from which to scan it.
  const channel_key& begin_source();

  /// Returns false if the scan of this source can end.
  bool add(const channel_key& key, const std::string& name);

  /// Fills in `profiles` and `next`.
  void finish(browsed& to);

private:
  void end_at(const channel_key& key);

  std::vector<std::string> terms_;
  channel_key after_;
  std::size_t limit_;
  std::size_t rows_per_source_;
  std::size_t rows_left_ = 0;
  /// One more than `limit_` shows that another page follows.
  std::map<channel_key, std::string> matches_;
  /// A source can have rows after this key that the search has not seen.
  std::optional<channel_key> end_;
};

} // namespace jindou::storage
