#pragma once

#include "messages/basics/ids.hpp"
#include "storage/error.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace jindou::storage {

/// Selects channels, or users as keys of the type 0.
struct name_filter {
  std::uint8_t type_min = 0;
  std::uint8_t type_max = 0;
  std::string prefix;
  channel_key after;
  /// Shape: at least 1.
  std::size_t limit = 1;
  /// If true, the key `ann@` stands for all chats whose id begins with it. A
  /// user can have thousands, and one seek passes them.
  bool folds_chats = false;
};

/// Collects the first keys that match a filter from several sources. Once the
/// page is full, a sorted source is read only up to the page's last key. So 32
/// groups cost about four pages of rows, and not 32. Pure.
class first_names {
public:
  /// Returns false to end the scan.
  using visitor = std::function<bool(const channel_key&)>;

  /// Visits the keys of a source in order, from the given key on.
  using scan = std::function<result<void>(const channel_key&, const visitor&)>;

  explicit first_names(name_filter filter) : filter_(std::move(filter)) {
    // nop
  }

  void add(channel_key key);

  /// Adds the keys of a sorted source. It skips those without the prefix by
  /// starting a new scan, at most twice for each channel type.
  result<void> add_sorted(const scan& source);

  const std::set<channel_key>& keys() const {
    return keys_;
  }

private:
  bool is_beyond(const channel_key& key) const;
  std::optional<channel_key> next_match(const channel_key& key) const;

  name_filter filter_;
  std::set<channel_key> keys_;
};

} // namespace jindou::storage
