#include "messages/tables/feature_rows.hpp"
#include "storage/chat/push/push_reads.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <cstdint>
#include <string>
#include <vector>

// Tests the limits of push registrations, their removal and their end.

namespace jindou::test {

namespace {

struct push_commands_test : testing::Test, erasure_world {
  using registration = keyed::push_registration_row;
  static constexpr auto hour_ms = keyed::push_changes_row::hour_ms;

  push_commands_test() {
    raise_level();
    now() = 480'000 * hour_ms;
  }

  std::uint64_t& now() {
    return node.make.head().time;
  }

  errc put(const std::string& uid, const std::string& id, std::uint64_t time) {
    registration x{uid, id, push_provider::fcm, "<token " + id + ">"};
    x.registered = time;
    return run(command::push_put{x}).error;
  }

  errc put_page(const std::string& uid, const std::string& id,
                const std::string& page) {
    return run(command::push_options_put{{uid, id}, {.page = page}}).error;
  }

  template <class Row>
  std::string ids() {
    std::string res;
    const auto all = node.replica().rows().list(keyed::rows_with<Row>());
    for (const auto& x : *all)
      res += x.id;
    return res;
  }
};

TEST_F(push_commands_test, replaces_the_oldest_of_ten_registrations) {
  for (std::uint64_t i = 0; i < 10; ++i)
    put("ann", std::to_string(i), i);
  put("ann", "0", 10);
  put("ben", "b", 0);
  EXPECT_EQ(ids<registration>(), "0123456789b");
  node.state_checkpoint();
  EXPECT_EQ(put("ann", "a", 11), errc::none);
  EXPECT_EQ(ids<registration>(), "023456789ab");
}

TEST_F(push_commands_test, allows_30_changes_in_an_hour) {
  for (int i = 0; i < 30; ++i)
    EXPECT_EQ(put("ann", "a", 1), errc::none);
  now() += hour_ms - 1;
  EXPECT_EQ(put("ann", "x", 1), errc::too_large);
  EXPECT_EQ(put("ben", "b", 1), errc::none);
  EXPECT_EQ(ids<registration>(), "ab");
  ++now();
  EXPECT_EQ(put("ann", "x", 1), errc::none);
}

TEST_F(push_commands_test, keeps_no_limit_from_a_clock_that_was_far_ahead) {
  for (int i = 0; i < 30; ++i)
    put("ann", "a", 1);
  now() -= hour_ms;
  EXPECT_EQ(put("ann", "a", 1), errc::none);
}

TEST_F(push_commands_test, drops_no_renewed_row_and_no_row_of_another_user) {
  put("ann", "a", 5);
  run(command::push_claim{{"a", "ann", 5}});
  EXPECT_EQ(run(command::push_drop{"a", "ann", 4}).changed, 0U);
  EXPECT_EQ(run(command::push_drop{"a", "ben", 9}).changed, 0U);
  EXPECT_EQ(ids<registration>() + ids<keyed::push_owner_row>(), "aa");
  EXPECT_EQ(run(command::push_drop{"a", "ann", 5}).changed, 1U);
  EXPECT_EQ(ids<registration>() + ids<keyed::push_owner_row>(), "");
}

TEST_F(push_commands_test, rejects_rows_beyond_their_limits) {
  registration x{"ann", "a"};
  x.token.assign(registration::token_bytes_max + 1, 't');
  EXPECT_EQ(run(command::push_put{x}).error, errc::invalid_argument);
  EXPECT_EQ(put("", "a", 1), errc::invalid_argument);
  EXPECT_EQ(run(command::push_claim{{std::string(33, 'a'), "ann"}}).error,
            errc::invalid_argument);
}

TEST_F(push_commands_test, erases_a_removed_or_replaced_token_from_disk) {
  for (std::uint64_t i = 0; i <= 10; ++i) {
    node.state_checkpoint();
    put("ann", std::to_string(i), i);
  }
  erase();
  EXPECT_FALSE(files_hold("<token 0>"));
  EXPECT_TRUE(files_hold("<token 1>"));
  run(command::push_drop{"1", "ann", 1});
  erase();
  EXPECT_FALSE(files_hold("<token 1>"));
}

TEST_F(push_commands_test, keeps_no_options_without_their_registration) {
  for (std::uint64_t i = 0; i < 10; ++i)
    put_page("ann", std::to_string(i), "page");
  put_page("ben", "b", "page");
  node.state_checkpoint();
  put("ann", "a", 1);
  EXPECT_EQ(ids<keyed::push_options_row>(), "123456789b") << "the oldest";
  put("ann", "1", 1);
  run(command::push_drop{"2", "ann", 0});
  run(command::push_drop{"3", "ben", 0});
  EXPECT_EQ(ids<keyed::push_options_row>(), "3456789b");
}

TEST_F(push_commands_test, stores_no_options_of_a_rejected_registration) {
  EXPECT_EQ(put_page("ann", "a", std::string(513, 'p')),
            errc::invalid_argument);
  for (int i = 0; i < 30; ++i)
    put("ann", "a", 1);
  EXPECT_EQ(put_page("ann", "a", "page"), errc::too_large);
  EXPECT_EQ(ids<keyed::push_options_row>(), "");
}

TEST_F(push_commands_test, erases_a_replaced_page_from_disk) {
  put_page("ann", "a", "<page 1>");
  node.state_checkpoint();
  put_page("ann", "a", "<page 2>");
  erase();
  EXPECT_FALSE(files_hold("<page 1>"));
  EXPECT_TRUE(files_hold("<page 2>"));
}

TEST_F(push_commands_test, finds_the_old_rows_on_all_pages) {
  for (std::uint64_t i = 0; i < 300; ++i) {
    const auto name = std::to_string(i);
    put(name, name, i % 100);
    run(command::push_claim{{"owned" + name, name, i % 100}});
  }
  fetch_old_push_rows query{1, {}, 1, {}};
  std::size_t drops = 0;
  for (int page = 0; page < 2; ++page) {
    const auto found = *storage::view_of(query, node.replica());
    for (const auto& x : found.drops)
      run(x);
    drops += found.drops.size();
    query.from = found.next;
  }
  EXPECT_EQ(drops, 12U);
  EXPECT_EQ(query.from.uid + query.from.owner_id, "");
  node.state_checkpoint();
  EXPECT_EQ(count("push_registration"), 294);
  EXPECT_EQ(count("push_owner"), 294);
}

} // namespace

} // namespace jindou::test
