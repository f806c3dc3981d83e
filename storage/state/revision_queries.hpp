#pragma once

#include "storage/sqlite.hpp"
#include "storage/state/formats/revision_rows.hpp"

#include <array>
#include <optional>
#include <string_view>
#include <vector>

namespace jindou::storage {

/// Reads the tables `revision` and `edit_request` as they are on disk.
/// Shape: call it only for a group at feature level 2 or higher. A store of
/// format 6 lacks the tables, so each statement is prepared at its first use.
class revision_queries {
public:
  explicit revision_queries(connection& db) : db_(&db) {
    // nop
  }

  result<std::optional<revision_row>> find(rep_t rep, chan_t chan_no,
                                           message_seq seq);
  result<std::vector<revision_key>> list(rep_t rep, const revision_range& x);
  result<std::optional<edit_request_row>>
  request(rep_t rep, chan_t chan_no, message_seq seq, std::string_view id);

private:
  connection* db_;
  std::optional<statement> find_;
  std::optional<statement> request_;
  /// One for each order and direction.
  std::array<std::optional<statement>, 8> lists_;
};

} // namespace jindou::storage
