// Pins the feature tables of each release at compile time. During an upgrade,
// nodes of two releases apply the same log. A new table at a released level, or
// another limit in a released table, would let their replicas diverge.

#include "messages/catalog/feature_tables.hpp"
#include "messages/raft/feature_level.hpp"

namespace jindou::keyed {

namespace {

constexpr auto declared_tables = descriptions_of(feature_tables{});

/// Hashes everything that the declarations of one feature level say (FNV-1a).
class level_fingerprint {
public:
  explicit constexpr level_fingerprint(feature_level level) {
    for (const auto* x : declared_tables)
      if (x->level == level)
        add_table(*x);
  }

  constexpr std::uint64_t value() const {
    return value_;
  }

private:
  template <class... Numbers>
  constexpr void add(std::string_view name, Numbers... numbers) {
    const auto mix = [this](auto x) {
      value_ = (value_ ^ static_cast<std::uint64_t>(x)) * 0x100000001b3;
    };
    std::ranges::for_each(name, mix);
    (mix(numbers), ...);
  }

  constexpr void add_table(const description& of) {
    add(of.name, of.id, of.key_columns, of.owned_by, of.rows_per_owner_max);
    for (const auto& x : of.columns())
      add(x.name, x.holds, x.least, x.most, x.type);
    // For the earlier levels, `message_rows_test.cpp` pins the stages.
    if (of.level >= seventh_feature_level)
      add("", of.goes_at, of.dropped);
  }

  std::uint64_t value_ = 0xcbf29ce484222325;
};

struct released_level {
  feature_level level;
  std::ptrdiff_t table_count;
  std::uint64_t fingerprint;
};

/// One row for each released level that has feature tables. A row never
/// changes.
constexpr auto released_tables = std::to_array<released_level>({
  {third_feature_level, 23, 0x9b0e3199d2545578},
  {fourth_feature_level, 17, 0x4026ae332f7551fa},
  {fifth_feature_level, 12, 0xb447e77504e0525d},
  {sixth_feature_level, 11, 0x4d82fc7686d181ff},
  {seventh_feature_level, 7, 0xc07049ce95907d0e},
  {eighth_feature_level, 9, 0x549d682fba9346af},
  {ninth_feature_level, 5, 0x2eea4c624a0f727f},
  {tenth_feature_level, 14, 0xf8b89f3c0cf95668},
});

static_assert(released_tables.back().level + 1 >= newest_feature_level,
              "a new level begins with a row for the released one");

static_assert(std::ranges::all_of(released_tables,
                                  [](released_level x) {
                                    return std::ranges::count(
                                             declared_tables, x.level,
                                             &description::level)
                                           == x.table_count;
                                  }),
              "a new table needs a feature level that no release has");

static_assert(std::ranges::all_of(released_tables,
                                  [](released_level x) {
                                    return level_fingerprint{x.level}.value()
                                           == x.fingerprint;
                                  }),
              "a released table keeps its declaration. Add another table");

} // namespace

} // namespace jindou::keyed
