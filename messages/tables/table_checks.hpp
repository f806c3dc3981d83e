#pragma once

#include "messages/catalog/feature_tables.hpp"

#include <algorithm>

/// Checks the declarations of feature tables. They take time to compile, so
/// only one source file includes them for each list of tables.
namespace jindou::keyed {

/// True if the store can derive everything for a table. The assertions say what
/// is missing.
template <class Row>
constexpr bool is_complete() {
  constexpr auto& x = description_of<Row>;
  constexpr auto count = [](auto is) {
    return std::ranges::count_if(description_of<Row>.columns(), is);
  };
  static_assert(x.level >= 3, "feature tables exist from level 3 on");
  static_assert(x.owned_by == owner::user || x.owned_by == owner::channel
                  || x.owned_by == owner::group,
                "a user, a channel or the Raft group must own the rows");
  static_assert(count([](auto c) { return c.holds == content::uid; }) <= 1,
                "a row is the data of one user. Use content::other_uid");
  static_assert(count([](auto c) { return c.type == column_type::blob; }) == 0,
                "the export has no form for bytes. Use std::string");
  static_assert(count([](auto c) {
                  return c.type == column_type::text && !is_name(c.holds)
                         && c.most == column{}.most;
                }) == 0,
                "each text needs a limit in bytes: .most");
  static_assert(x.first_with(content::change_time) >= x.key_columns,
                "the time of a change cannot be a part of the key");
  static_assert(count([](auto c) { return c.since != 1; }) == 0,
                "a released table keeps its columns. Add another table");
  static_assert(!x.cached_by_channel || x.owned_by == owner::channel,
                "a channel actor caches only the rows that its channel owns");
  static_assert(
    !x.cached_by_channel || x.key_columns == 2
      || (x.rows_per_owner_max != 0 && x.rows_per_owner_max <= 1'000),
    "each change reads all cached rows of the channel. Set "
    "rows_per_owner_max to at most 1,000");
  static_assert(!x.cached_by_channel || !x.belongs_to_messages(),
                "a channel actor does not learn that a message's rows go");
  static_assert(x.goes_at != message_stage::hiding || !x.is_dropped_by_key()
                  || x.rows_per_owner_max != 0,
                "one command hides any number of messages. Set "
                "rows_per_owner_max, or choose a later stage");
  return true;
}

template <class... Rows>
constexpr bool are_complete(table_list<Rows...>) {
  return (is_complete<Rows>() && ...);
}

} // namespace jindou::keyed
