#pragma once

#include "storage/schema/replica_rows.hpp"
#include "storage/schema/schema.hpp"
#include "storage/state_change.hpp"

#include <array>
#include <map>
#include <optional>

namespace jindou::storage {

/// Writes rows of any table; each statement is prepared at its first use. The
/// caller's transaction decides what counts.
class row_writer {
public:
  explicit row_writer(connection& db) : db_(&db) {
    // nop
  }

  result<void> put(const row_put& row);
  result<void> drop(const row_drop& rows);
  result<void> drop(const row_drop_range& rows);

  /// Notes a replica as damaged for good, and why. Of its own row the state
  /// alone: what is wrong there stays to be looked at.
  result<void> set_aside(rep_t rep, const std::string& why);

  /// Lets a replica take part again that was set aside without need.
  result<void> take_back(rep_t rep);

  /// All of one cut or fold step.
  result<void> write(const state_change& change);

private:
  result<void> write_rows(const state_change& change);
  result<void> pack(const row_drop_range& rows);
  result<void> mark(rep_t rep, replica_state state);

  /// The statement at `place`, made from what `sql` returns if it is missing.
  template <class F>
  statement& prepared(std::optional<statement>& place, F sql) {
    if (!place)
      place.emplace(*db_, sql());
    return *place;
  }

  connection* db_;
  std::optional<statement> small_rows_;
  std::array<std::optional<statement>, schema::tables_max> puts_;
  std::array<std::optional<statement>, schema::tables_max> ranges_;
  std::map<std::pair<table, std::size_t>, std::optional<statement>> drops_;
};

} // namespace jindou::storage
