#include "messages/tables/feature_tables.hpp"

#include <vector>

namespace jindou::keyed {

namespace {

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
  return true;
}

template <class... Rows>
constexpr bool are_complete(table_list<Rows...>) {
  return (is_complete<Rows>() && ...);
}

static_assert(are_complete(feature_tables{}));

constexpr auto listed_tables = descriptions_of(feature_tables{});

constexpr bool has_consecutive_numbers() {
  std::size_t n = 0;
  return std::ranges::all_of(listed_tables, [&n](const description* x) {
    return x->id == feature_table(n++);
  });
}

static_assert(has_consecutive_numbers(),
              "the nth entry of the list must have the id feature_table(n)");

std::vector<const description*>& known_feature_tables() {
  // Never destroyed, because a thread may use it while the process ends.
  static auto& all = *new std::vector<const description*>(listed_tables.begin(),
                                                          listed_tables.end());
  return all;
}

} // namespace

std::span<const description* const> all_feature_tables() {
  return known_feature_tables();
}

const description* find_feature_table(table id) {
  const auto all = all_feature_tables();
  const auto found = std::ranges::find(all, id, &description::id);
  return found == all.end() ? nullptr : *found;
}

void add_tables_of_test(std::span<const description* const> more) {
  auto& all = known_feature_tables();
  all.insert(all.end(), more.begin(), more.end());
}

} // namespace jindou::keyed
