#include "messages/raft/raft_host.hpp"
#include "storage/log/readers/reader.hpp"
#include "storage/state/reads/entry_lookup.hpp"
#include "tests/unit/storage/member_store.hpp"

#include <gtest/gtest.h>

namespace jindou::storage {

namespace {

/// Creates a log of 200 entries, with a state checkpoint at entry 150. Entry i
/// has term i and is stored at position i - 1.
class entry_lookup_test : public testing::Test {
protected:
  void SetUp() override {
    node.tables.damage = std::make_shared<damage_list>();
    ASSERT_EQ(node.open(), "");
    for (auto& term = node.make.head().term; term <= 200; ++term) {
      node.run(node.make.other(record::kind::noop));
      if (term == 150)
        node.state_checkpoint();
    }
  }

  result<stored_entries> fetch(raft::log_index first, raft::log_index last,
                               std::size_t bytes = 1 << 20) {
    auto at = locate_entries(node.replica(), first, last);
    if (!at)
      return at.error();
    return reader::open(node.drv.options)->entries(*at, bytes, damage);
  }

  test::member_store node;
  damage_list damage;
};

} // namespace

TEST_F(entry_lookup_test, finds_the_previous_term_of_old_entries) {
  for (raft::log_index first :
       {2U, 3U, 64U, 65U, 66U, 137U, 138U, 193U, 200U}) {
    auto x = fetch(first, UINT64_MAX);
    ASSERT_TRUE(x) << first;
    EXPECT_EQ(x->term_before, first - 1);
    ASSERT_EQ(x->entries.size(), 201 - first);
    EXPECT_EQ(x->entries.front().term, first);
  }
}

TEST_F(entry_lookup_test, gives_what_is_applied_and_fits_but_at_least_one) {
  EXPECT_EQ(fetch(5, 9)->entries.size(), 5U);
  EXPECT_EQ(fetch(5, 9, 3 * record::head_bytes)->entries.size(), 3U);
  EXPECT_EQ(fetch(5, 9, 0)->entries.size(), 1U);
  for (raft::log_index first : {0U, 1U, 201U})
    EXPECT_EQ(fetch(first, 300).error().what, fault::not_found);
}

TEST_F(entry_lookup_test, refuses_a_replay_that_would_not_rebuild_the_state) {
  node.replica().mark().apply_schema = state_by_copy;
  EXPECT_EQ(fetch(2, 9).error().what, fault::not_found);
  EXPECT_TRUE(fetch(3, 9));
}

TEST_F(entry_lookup_test, stops_before_a_corrupt_row_and_reports_it) {
  node.damage(9);
  EXPECT_EQ(fetch(5, 20)->entries.size(), 5U);
  EXPECT_EQ(damage.first(), "entry 10 of group 1");
  EXPECT_TRUE(is_damage(fetch(10, 20).error()));
  node.sql("DELETE FROM ix WHERE k = " + std::to_string(log_ix_key(2, 1)));
  EXPECT_EQ(fetch(60, 70)->entries.size(), 5U);
  EXPECT_TRUE(is_damage(fetch(65, 70).error()));
  EXPECT_EQ(node.tables.damage->size(), 1U);
}

} // namespace jindou::storage
