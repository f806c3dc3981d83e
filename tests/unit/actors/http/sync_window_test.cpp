#include "actors/http/api/client/sync_window.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace jindou::actors::http {

namespace {

struct sync_window_test : testing::Test {
  sync_window_test() {
    while (first.size() < sync_window::running_max)
      first.push_back(add('-', 0));
  }

  sync_window::ticket add(char name, std::int64_t now_ms) {
    return aut.add([this, name] { started += name; }, now_ms);
  }

  sync_window aut;
  std::vector<sync_window::ticket> first;
  std::string started;
};

} // namespace

TEST_F(sync_window_test, starts_one_waiting_sync_for_each_that_ends) {
  EXPECT_FALSE(aut.waits(first.back()));
  const auto a = add('a', 1);
  const auto b = add('b', 1);
  EXPECT_TRUE(aut.waits(a));
  aut.end(first[7], 2);
  EXPECT_EQ(started, "a");
  EXPECT_TRUE(aut.waits(b));
  aut.end(a, 3);
  EXPECT_EQ(started, "ab");
}

TEST_F(sync_window_test, gives_no_place_to_a_sync_that_has_given_up) {
  const auto a = add('a', 1);
  add('b', 1);
  aut.end(a, 2);
  EXPECT_EQ(started, "");
  aut.end(first[0], 3);
  EXPECT_EQ(started, "b");
}

TEST_F(sync_window_test, lets_others_pass_the_syncs_that_hang) {
  add('a', sync_window::counted_ms - 1);
  EXPECT_EQ(started, "");
  EXPECT_FALSE(aut.waits(add('-', sync_window::counted_ms)));
  EXPECT_EQ(started, "a");
}

TEST_F(sync_window_test, gains_no_place_from_the_end_of_a_sync_that_hung) {
  constexpr auto later_ms = sync_window::counted_ms;
  for (std::size_t i = 0; i < sync_window::running_max; ++i)
    add('-', later_ms);
  const auto a = add('a', later_ms);
  aut.end(first[0], later_ms);
  EXPECT_TRUE(aut.waits(a));
}

} // namespace jindou::actors::http
