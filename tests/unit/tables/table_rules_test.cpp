#include "messages/catalog/command.hpp"
#include "storage/state/formats/deletion_mark.hpp"
#include "storage/state/reads/state_views.hpp"
#include "tests/contract/same_state.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"
#include "tests/unit/tables/test_tables.hpp"

#include <string>
#include <vector>

// Tests the commands and the query that all feature tables share.

namespace jindou::test {

namespace {

using keyed::drop_rows;
using keyed::put_row;

struct table_rules_test : testing::Test, erasure_world {
  table_rules_test() {
    raise_level();
  }

  template <class Row, std::size_t Fixed>
  std::vector<Row> read(keyed::range_of<Row, Fixed> range,
                        std::size_t limit = 99) {
    const auto query = keyed::query_rows(std::move(range), limit);
    return keyed::rows_as<Row>(*storage::view_of(query, node.replica()));
  }

  memo_row memo() {
    return read(keyed::row_with<memo_row>("ann", "ben")).at(0);
  }

  bool has_deletion_mark() {
    return *node.replica().rows().has<storage::control_row>(
      storage::deletion_mark_name);
  }
};

} // namespace

TEST_F(table_rules_test, reads_a_row_from_memory_and_from_the_disk) {
  const auto done = run(put_row(memo_row{"ann", "ben", "tall", 7, true}));
  EXPECT_EQ(done.changed, 1U);
  const memo_row stored{"ann", "ben", "tall", 7, true, done.time};
  EXPECT_EQ(memo(), stored);
  node.state_checkpoint();
  ASSERT_EQ(node.open(), "");
  EXPECT_EQ(memo(), stored);
  EXPECT_TRUE(read(keyed::rows_with<memo_row>("ben")).empty());
}

TEST_F(table_rules_test, reads_pages_of_one_owner) {
  const channel_key team{2, "team"};
  for (const auto* uid : {"a", "c"})
    run(put_row(vote_row{team, 1, uid}));
  node.state_checkpoint();
  run(put_row(vote_row{team, 1, "b"}));
  run(put_row(vote_row{team, 2, "a"}));
  run(put_row(vote_row{{2, "team2"}, 1, "a"}));
  using votes = std::vector<vote_row>;
  EXPECT_EQ(read(keyed::rows_with<vote_row>(team), 2),
            (votes{{team, 1, "a"}, {team, 1, "b"}}));
  EXPECT_EQ(read(keyed::rows_with<vote_row>(team).after(1, "b")),
            (votes{{team, 1, "c"}, {team, 2, "a"}}));
  EXPECT_EQ(run(drop_rows<vote_row>(team, 1)).changed, 1U);
  EXPECT_EQ(run(drop_rows<vote_row>(team, 1)).changed, 0U);
  EXPECT_EQ(read(keyed::rows_with<vote_row>(team)), (votes{{team, 2, "a"}}));
}

TEST_F(table_rules_test, routes_commands_and_queries_to_the_same_owner) {
  const channel_key team{2, "team"};
  const auto ann = data_owner::user("ann");
  EXPECT_EQ(owner_of(put_row(memo_row{"ann", "ben"})), ann);
  EXPECT_EQ(owner_of(drop_rows<memo_row>("ann")), ann);
  EXPECT_EQ(owner_of(keyed::query_rows(keyed::rows_with<memo_row>("ann"))),
            ann);
  EXPECT_EQ(owner_of(put_row(vote_row{team, 1, "ann"})),
            data_owner::channel(team));
  EXPECT_EQ(owner_of(keyed::query_rows(keyed::rows_with<vote_row>(team))),
            data_owner::channel(team));
}

TEST_F(table_rules_test, keeps_chosen_fields_and_never_lowers_a_rising_number) {
  run(put_row(memo_row{"ann", "ben", "tall", 7, false}));
  auto pin = put_row(memo_row{"ann", "ben", "", 3, true});
  keyed::keep_field(pin, &memo_row::text);
  const auto done = run(pin);
  EXPECT_EQ(memo(), (memo_row{"ann", "ben", "tall", 7, true, done.time}));
  EXPECT_EQ(run(pin).changed, 0U);
  EXPECT_FALSE(has_deletion_mark()) << "no text was replaced";
  run(put_row(memo_row{"ann", "ben", "tall", 8, true}));
  EXPECT_EQ(memo().seen_to, 8U);
}

TEST_F(table_rules_test, erases_a_replaced_and_a_deleted_text_from_the_files) {
  run(put_row(memo_row{"ann", "ben", "<first>"}));
  node.state_checkpoint();
  run(put_row(memo_row{"ann", "ben", "<second>"}));
  erase();
  EXPECT_FALSE(files_hold("<first>"));
  EXPECT_TRUE(files_hold("<second>"));
  run(drop_rows<memo_row>("ann", "ben"));
  erase();
  EXPECT_FALSE(files_hold("<second>"));
}

TEST_F(table_rules_test, enforces_the_declared_limits) {
  auto error_of = [this](const memo_row& x) { return run(put_row(x)).error; };
  EXPECT_EQ(error_of({"ann", "a", std::string(33, 'x')}), errc::too_large);
  EXPECT_EQ(error_of({"ann", std::string(1'025, 'x')}), errc::too_large);
  EXPECT_EQ(error_of({"", "a"}), errc::invalid_argument);
  for (const auto* about : {"a", "b", "c", "d"})
    EXPECT_EQ(error_of({"ann", about, std::string(32, 'x')}), errc::none);
  EXPECT_EQ(error_of({"ann", "e"}), errc::too_large);
  EXPECT_EQ(error_of({"ann", "d", "new"}), errc::none);
  EXPECT_EQ(error_of({"ben", "e"}), errc::none);
}

TEST_F(table_rules_test, rejects_bytes_that_do_not_match_the_table) {
  const auto good = put_row(memo_row{"ann", "ben", "tall"});
  for (auto x = good; !x.row.empty();) {
    x.row.pop_back();
    EXPECT_EQ(run(x).error, errc::invalid_argument) << x.row.size();
  }
  auto values = keyed::values_of(memo_row{"ann", "ben"});
  values[4] = 2; // a bool
  EXPECT_EQ(
    run(command::table_put{good.table, 0, keyed::encode_values(values)}).error,
    errc::invalid_argument);
  run(good);
  for (const auto& prefix : {byte_vector{}, good.row})
    EXPECT_EQ(run(command::table_drop{good.table, prefix}).error,
              errc::invalid_argument);
  EXPECT_EQ(memo().text, "tall");
}

TEST_F(table_rules_test, changes_no_table_that_is_not_a_feature_table) {
  run(command::user_put{"ann", ""});
  const auto users = static_cast<std::uint8_t>(keyed::table::user);
  const auto ann = drop_rows<memo_row>("ann").prefix;
  EXPECT_EQ(run(command::table_drop{users, ann}).error, errc::needs_upgrade);
  EXPECT_EQ(run(command::table_put{200, 0, ann}).error, errc::needs_upgrade);
  EXPECT_TRUE(*node.replica().rows().has<storage::user_row>("ann"));
}

TEST_F(table_rules_test, includes_the_row_in_the_digest) {
  erasure_world other;
  other.raise_level();
  for (auto* x : {static_cast<erasure_world*>(this), &other})
    x->run(put_row(memo_row{"ann", "ben", "tall"}));
  EXPECT_EQ(node.replica().mark().digest, other.node.replica().mark().digest);
  run(put_row(memo_row{"ann", "cat", "tall"}));
  other.run(put_row(memo_row{"ann", "cat", "short"}));
  EXPECT_NE(node.replica().mark().digest, other.node.replica().mark().digest);
}

TEST_F(table_rules_test, keeps_the_encoding_of_a_row) {
  const auto x = put_row(title_row{{2, "g"}, "hi"});
  EXPECT_EQ(as_text(x.row),
            std::string_view("\2\0\0\0\0\0\0\0\1\0\0\0g\2\0\0\0hi", 19));
}

TEST_F(table_rules_test, creates_a_table_that_is_missing_in_its_format) {
  node.state_checkpoint();
  node.close();
  node.sql("DROP TABLE test_memo");
  ASSERT_EQ(node.open(), "");
  EXPECT_TRUE(read(keyed::rows_with<memo_row>("ann")).empty());
}

TEST(table_level_test, has_no_table_before_its_level) {
  erasure_world x;
  x.node.run(x.node.make.level(second_feature_level));
  const auto put = put_row(memo_row{"ann", "ben"});
  EXPECT_NE(x.run(put).error, errc::none);
  x.node.state_checkpoint();
  ASSERT_EQ(x.node.open(), "");
  EXPECT_EQ(x.count("sqlite_master WHERE name = 'test_memo'"), 0);
  EXPECT_FALSE(*x.node.replica().rows().has<memo_row>("ann"));
  x.raise_level();
  EXPECT_EQ(x.run(put).error, errc::none);
  x.node.state_checkpoint();
  EXPECT_EQ(x.count("test_memo"), 1);
}

TEST(table_twin_test, agrees_with_the_model_across_checkpoints_and_restarts) {
  twin_driver twin;
  twin.run(std::vector<byte_vector>{twin.make.newest_level()});
  random_commands random{46};
  for (int i = 0; i < 600; ++i) {
    const auto channel = random.channel();
    const auto seq = random.below(3);
    const std::vector<command::any> choices{
      put_row(memo_row{random.uid(), random.uid(), random.uid()}),
      put_row(vote_row{channel, seq, random.uid(), random.uid()}),
      drop_rows<vote_row>(channel, seq, random.uid()),
      drop_rows<vote_row>(channel, seq),
      drop_rows<vote_row>(channel),
      drop_rows<memo_row>(random.uid())};
    twin.run(choices[random.below(i % 4 == 0 ? choices.size() : 2)]);
    if (random.below(40) == 0)
      twin.cut();
    if (random.below(150) == 0)
      twin.open();
    if (i % 20 == 0) {
      ASSERT_NO_FATAL_FAILURE(expect_same_state(twin)) << "seed 46, step " << i;
    }
  }
}

} // namespace jindou::test
