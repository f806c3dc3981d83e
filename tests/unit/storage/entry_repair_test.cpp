#include "storage/log/readers/reader.hpp"
#include "storage/repair/entry_repair.hpp"
#include "tests/unit/storage/member_store.hpp"

#include <gtest/gtest.h>

#include <array>
#include <deque>

namespace jindou::storage {

namespace {

/// Creates nodes 1 to 3 with the same 70 messages. On node n, the first message
/// is stored at position n + 1.
class entry_repair_test : public testing::Test {
protected:
  struct member : test::member_store {
    std::shared_ptr<damage_list> damaged = std::make_shared<damage_list>();
    std::optional<entry_repair> repair;
  };

  void SetUp() override {
    for (node_id id = 1; id <= 3; ++id) {
      auto& x = node(id);
      ASSERT_EQ(x.open(), "");
      ASSERT_TRUE(x.drv.flush({x.drv.append(0, std::vector<std::string>(id))}));
      for (int i = 0; i < 70; ++i)
        x.run(x.message(""));
      x.state_checkpoint();
      x.repair.emplace(*connection::open({.path = x.tables.path}),
                       options_of(id));
      for (node_id other = 1; other <= 3; ++other)
        x.repair->on_link(
          {other, 1, other != id, 1, {}, {true, true, true, true}});
    }
  }

  repair_options options_of(node_id id) {
    auto send = [this, id](std::vector<peer::batch> xs) {
      ++sent;
      auto to = std::exchange(xs.at(0).node, id);
      wire.emplace_back(to, xs[0]);
    };
    auto write = [this, id](const state_change& x) {
      ++written;
      EXPECT_TRUE(node(id).drv.store->flush({nullptr, &x, {}, {}}));
    };
    return {node(id).damaged, std::make_shared<metrics>(), send, write};
  }

  member& node(node_id id) {
    return nodes.at(id - 1);
  }

  void lose(position pos) {
    node(1).damage(pos);
    node(1).damaged->add({table::log, number(pos), "x"});
  }

  void tick(int times) {
    for (; times > 0; --times) {
      EXPECT_TRUE(node(1).repair->on_tick());
      for (; !wire.empty(); wire.pop_front()) {
        auto& [to, x] = wire.front();
        EXPECT_TRUE(to == silent || node(to).repair->on_batch(x));
      }
    }
  }

  bool whole(position pos) {
    auto x = reader::open(node(1).drv.options)->records({&pos, 1}, 1'000);
    return is_entry(x->at(0).span(), {1, pos});
  }

  std::array<member, 3> nodes;
  std::deque<std::pair<node_id, peer::batch>> wire;
  node_id silent = 0;
  int sent = 0;
  int written = 0;
};

} // namespace

TEST_F(entry_repair_test, brings_back_damaged_and_missing_rows_in_one_tick) {
  const std::array<position, 4> lost{2, 64, 65, 71};
  for (auto pos : lost)
    lose(pos);
  node(1).sql("DELETE FROM log WHERE pos = 64");
  tick(1);
  for (auto pos : lost)
    EXPECT_TRUE(whole(pos)) << pos;
  tick(3);
  EXPECT_EQ(node(1).damaged->size(), 0U);
  EXPECT_EQ(sent, 8);
  EXPECT_EQ(node(1).open(), "");
}

TEST_F(entry_repair_test, does_not_report_a_row_erased_after_its_repair) {
  lose(10);
  node(1).sql("INSERT INTO store_meta VALUES('" + name_of({table::log, 10, {}})
              + "', 'x')");
  tick(2);
  ASSERT_FALSE(node(1).damaged->removed(10));
  node(1).sql("DELETE FROM log WHERE pos = 10");
  ASSERT_EQ(node(1).open(), "");
  EXPECT_TRUE(node(1).drv.report.damaged.empty());
}

TEST_F(entry_repair_test, does_not_bring_back_a_deleted_message) {
  auto& x = node(1);
  x.run(x.make.newest_level());
  x.run(x.make(command::messages_delete{{0, "x"}, {{9, 10, 10, 0, "", ""}}}));
  x.run(x.make(command::log_trim{20}));
  x.state_checkpoint();
  lose(10);
  tick(2);
  EXPECT_FALSE(whole(10));
  EXPECT_EQ(x.damaged->size(), 0U);
}

TEST_F(entry_repair_test, asks_the_next_member_if_one_lacks_it_or_is_silent) {
  lose(10);
  node(2).damage(11);
  tick(1);
  EXPECT_FALSE(whole(10));
  tick(1);
  EXPECT_TRUE(whole(10));
  silent = 2;
  lose(20);
  tick(2);
  EXPECT_TRUE(whole(20));
}

TEST_F(entry_repair_test, waits_for_state_checkpoints_with_back_off) {
  for (auto& x : nodes)
    x.run(x.message(""));
  lose(72);
  tick(2);
  EXPECT_EQ(sent, 0);
  node(1).state_checkpoint();
  tick(200);
  EXPECT_LT(sent, 50);
  EXPECT_EQ(node(1).damaged->size(), 1U);
  node(3).state_checkpoint();
  tick(60);
  EXPECT_TRUE(whole(72));
}

TEST_F(entry_repair_test, sends_nothing_without_a_link_or_credit) {
  node(1).repair->on_link({2, 1, false});
  node(1).repair->on_link({3, 1, true});
  lose(10);
  tick(3);
  EXPECT_EQ(sent, 0);
}

TEST_F(entry_repair_test, writes_only_the_whole_entry_that_it_lacks_and_once) {
  silent = 2;
  lose(10);
  tick(1);
  auto offer = [this](raft::log_index index, byte_span bytes) {
    auto x = encode_repair({repair_record::kind::found, {1, index}, bytes});
    EXPECT_TRUE(node(1).repair->on_batch({2, 1, peer::service::repair, {x}}));
  };
  auto right = *node(2).replica().channels().record_at(11);
  auto other = *node(2).replica().channels().record_at(12);
  offer(10, other);
  offer(11, other);
  for (std::size_t n = 0; n < right.size(); ++n)
    offer(10, byte_span{right}.first(n));
  EXPECT_EQ(written, 0);
  record::stamp_rep(right, 77);
  offer(10, right);
  offer(10, right);
  EXPECT_EQ(written, 1);
  EXPECT_TRUE(whole(10));
}

} // namespace jindou::storage
