#pragma once

#include "messages/chat/files/file_queries.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

namespace jindou {

/// What the holds of all Raft groups say about one file.
struct held_file {
  std::string key;
  /// The announced size, or 0 if no hold knows it.
  std::uint64_t size = 0;
  /// True if a hold gives addresses.
  bool is_live = false;
  /// True if a live hold has a use. Without one, the upload may never have
  /// arrived.
  bool is_used = false;
  bool is_permanent = false;
  /// False after the sweeper has deleted the file.
  bool takes_space = false;

  void add(const file_hold& x);

  /// True if a file of this size, or no file, is certainly a fault.
  bool is_lacking(std::optional<std::uint64_t> found_bytes) const {
    return found_bytes ? size != 0 && *found_bytes != size : is_used;
  }
};

/// Joins the holds of all Raft groups into files, in the order of their keys.
/// It keeps one page of each group in memory. Pure.
class hold_merge {
public:
  /// The applier reads a page in about 2 ms.
  static constexpr std::size_t page_holds = 256;

  /// Covers the keys that begin with `prefix`.
  explicit hold_merge(const std::vector<group_id>& groups,
                      const std::string& prefix = {});

  /// Returns the query whose response `next` needs, or null.
  const fetch_holds* needed() const;

  /// Takes the response to `needed`.
  void add(std::vector<file_hold> page);

  /// Returns nothing if a query is `needed`, and after the last file.
  std::optional<held_file> next();

private:
  struct group_pages {
    fetch_holds query;
    std::deque<file_hold> holds = {};
    bool has_more = true;

    bool needs_page() const {
      return holds.empty() && has_more;
    }
  };

  std::vector<group_pages> groups_;
  /// The file of which further holds can follow.
  std::optional<held_file> current_;
};

} // namespace jindou
