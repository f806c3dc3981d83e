#include "messages/tables/table_checks.hpp"
#include "storage/chat/users/scans/user_records.hpp"
#include "storage/chat/users/scans/user_removal.hpp"
#include "tests/support/found_places.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"
#include "tests/unit/storage/snapshots/snapshot_store.hpp"
#include "tests/unit/tables/test_tables.hpp"

#include <string>
#include <vector>

// Tests that snapshots, exports and erasures cover a table that is only
// declared.

namespace jindou::test {

static_assert(keyed::are_complete(test_tables{}));

namespace {

using keyed::put_row;
using text_list = std::vector<std::string>;

/// Returns the column of a test table that holds a user's text.
std::string user_text_in(const keyed::description& of,
                         const keyed::row_values& row) {
  return std::get<std::string>(row[of.first_with(content::user_text)]);
}

text_list all_texts(member_store& in) {
  text_list res;
  for (const auto* of : test_descriptions) {
    const auto rows = *in.replica().rows().values({of}, SIZE_MAX);
    for (const auto& row : rows)
      res.push_back(user_text_in(*of, row));
  }
  return res;
}

void fill_tables(member_store& in) {
  const std::vector<command::any> all{
    put_row(memo_row{"ann", "ben", "<ann on ben>"}),
    put_row(memo_row{"ann", "cat", "<ann on cat>"}),
    put_row(memo_row{"ben", "ann", "<ben on ann>"}),
    put_row(memo_row{"ben", "cat", "<ben on cat>"}),
    put_row(vote_row{{1, "ann@ben"}, 1, "ben", "<ben in their chat>"}),
    put_row(vote_row{{2, "team"}, 1, "ann", "<ann votes>"}),
    put_row(vote_row{{2, "team"}, 1, "ben", "<ben votes>"}),
    put_row(vote_row{{2, "team"}, 2, "ann", "<ann votes again>"}),
    put_row(title_row{{1, "ann"}, "<title of ann>"}),
    put_row(title_row{{2, "ann"}, "<title of a group>"})};
  for (const auto& x : all)
    ASSERT_EQ(in.run(in.make(x)).error, errc::none);
  in.state_checkpoint();
}

struct table_coverage_test : testing::Test, erasure_world {
  table_coverage_test() {
    raise_level();
    fill_tables(node);
  }

  text_list exported(const std::string& uid, std::size_t page_size,
                     export_cursor at = {}) {
    storage::scanned_store store{node.connect()};
    text_list res;
    while (at.part <= 1) {
      storage::user_records page{at, page_size, {}};
      storage::user_scan scan{store, 1, uid, true};
      while (!page.full() && page.cursor().part <= 1)
        EXPECT_TRUE(page.step(scan));
      for (const auto& x : page.take())
        if (const auto* row = std::get_if<exported_feature_row>(&x))
          res.push_back(user_text_in(*row->of, row->values));
      at = *parse_export_cursor(to_string(page.cursor()));
    }
    return res;
  }

  void erase_user(const std::string& uid) {
    node.save_to_tables();
    storage::scanned_store store{node.connect()};
    test::expect_same_with_finder(store, uid, true);
    for (storage::user_removal walk{store, 1, uid, true}; walk.busy();) {
      const auto step = *walk.step();
      for (const auto& x : step.commands)
        EXPECT_EQ(run(x).error, errc::none);
    }
    erase();
  }
};

} // namespace

TEST_F(table_coverage_test, exports_only_the_rows_of_the_user) {
  const text_list of_ann{"<ann on ben>", "<ann on cat>", "<ann votes>",
                         "<ann votes again>", "<title of ann>"};
  EXPECT_EQ(exported("ann", 1'000), of_ann);
  EXPECT_EQ(exported("ann", 1), of_ann);
  EXPECT_EQ(exported("cat", 1'000), text_list{});
}

TEST_F(table_coverage_test, exports_no_other_user_for_a_forged_cursor) {
  export_cursor at{1, ~std::uint32_t{0}, keyed::feature_tables::size};
  at.after.id = as_text(keyed::drop_rows<memo_row>("ben", "a").prefix);
  EXPECT_EQ(exported("cat", 1'000, at), text_list{});
}

TEST_F(table_coverage_test, erases_every_row_that_names_the_user) {
  erase_user("ann");
  EXPECT_EQ(all_texts(node),
            (text_list{"<ben on cat>", "<ben votes>", "<title of a group>"}));
  for (const auto* text : {"<ann", "on ann>", "their chat", "of ann>"})
    EXPECT_FALSE(files_hold(text)) << text;
}

TEST_F(table_coverage_test, erases_more_rows_than_fit_into_one_step) {
  const auto others = all_texts(node);
  for (message_seq seq = 1; seq <= 300; ++seq)
    run(put_row(vote_row{{2, "team"}, seq, "dan"}));
  erase_user("dan");
  EXPECT_EQ(all_texts(node), others);
}

TEST(table_snapshot_test, copies_the_rows_and_deletes_those_that_it_replaces) {
  snapshot_store source{1};
  snapshot_store target{2};
  source.found();
  source.run(source.make.newest_level());
  fill_tables(source);
  ASSERT_EQ(target.open(), "");
  for (int i = 0; i < 2; ++i) {
    ASSERT_TRUE(target.install(source.chunks(100)));
    ASSERT_TRUE(target.clean());
    EXPECT_EQ(all_texts(target), all_texts(source));
    EXPECT_EQ(target.number("SELECT count(*) FROM test_memo"), 4);
    source.add_messages(1);
    source.state_checkpoint();
  }
}

TEST(table_snapshot_test, replaces_a_replica_in_a_store_without_the_tables) {
  snapshot_store source{1};
  snapshot_store target{2};
  source.found();
  source.run(source.make.level(second_feature_level));
  source.state_checkpoint();
  ASSERT_EQ(target.open(), "");
  auto first = true;
  for (const auto& x : source.chunks())
    ASSERT_TRUE(target.drv.store->write_snapshot(
      {1, std::exchange(first, false), x, second_feature_level}));
  ASSERT_TRUE(target.install({}));
  EXPECT_TRUE(target.clean());
  EXPECT_EQ(target.number("PRAGMA user_version"), 8);
}

} // namespace jindou::test
