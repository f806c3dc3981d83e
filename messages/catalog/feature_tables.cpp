#include "messages/catalog/feature_tables.hpp"

#include "messages/tables/table_checks.hpp"

#include <vector>

namespace jindou::keyed {

namespace {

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
