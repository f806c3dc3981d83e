#pragma once

#include "storage/copies/copy_identity.hpp"
#include "storage/error.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace jindou::storage {

/// The backups that one node has made by itself below one directory, known by
/// their names: `node-1-2026-12-25T030000Z`. It touches nothing else there,
/// nor those that another store has made under the same node id.
/// Units: s since 1970.
class backup_series {
public:
  backup_series(std::string dir, node_id node, store_lineage store);

  /// Returns where one belongs that begins now.
  std::string path_at(std::int64_t now, bool doubtful) const;

  /// When the last whole one began, and the last good one; 0: there is none.
  struct newest {
    std::int64_t whole = 0, good = 0;
    /// The path of the last good one of all, if it is of another store.
    std::string foreign;
  };

  /// Those dated after `now`, by a clock that was wrong, do not count.
  newest look(std::int64_t now) const;

  /// Marks one that is of a damaged store or may lack messages, so that it
  /// never takes the place of a good one.
  static result<void> doubt(const std::string& path);

  /// Removes unfinished ones, and those that have `keep` newer ones which are
  /// at least as good. Shape: none is being made.
  result<void> prune(std::size_t keep, std::int64_t now) const;

private:
  struct entry {
    std::string path;
    std::int64_t begun = 0;
    bool whole = false, doubtful = false, foreign = false;
  };

  std::vector<entry> newest_first(std::int64_t now) const;

  std::string dir_;
  std::string prefix_;
  store_lineage store_;
};

} // namespace jindou::storage
