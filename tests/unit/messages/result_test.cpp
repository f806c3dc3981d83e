#include "messages/basics/reply.hpp"
#include "messages/basics/result.hpp"

#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <vector>

namespace jindou {

namespace {

result<std::string> name_of(int n) {
  if (n < 0)
    return errc::invalid_argument;
  return std::string(static_cast<std::size_t>(n), 'n');
}

result<void> check(bool good) {
  if (!good)
    return errc::denied;
  return {};
}

} // namespace

TEST(result_test, holds_a_value_or_an_error) {
  auto good = name_of(2);
  ASSERT_TRUE(good);
  EXPECT_EQ(*good, "nn");
  EXPECT_EQ(good->size(), 2U);
  auto bad = name_of(-1);
  ASSERT_FALSE(bad);
  EXPECT_EQ(bad.error(), errc::invalid_argument);
}

TEST(result_test, gives_its_value_away) {
  result<std::unique_ptr<int>> made{std::make_unique<int>(7)};
  auto taken = *std::move(made);
  EXPECT_EQ(*taken, 7);
}

TEST(result_test, tells_a_value_from_an_error_of_the_same_type) {
  result<errc, int> value{errc::busy};
  result<errc, int> error{3};
  EXPECT_TRUE(value);
  EXPECT_FALSE(error);
  EXPECT_EQ(error.error(), 3);
}

TEST(result_test, says_success_without_a_value) {
  EXPECT_TRUE(check(true));
  auto bad = check(false);
  ASSERT_FALSE(bad);
  EXPECT_EQ(bad.error(), errc::denied);
}

// Both sides count their owners, so a missed or repeated destructor shows.
using counted = result<std::shared_ptr<int>, std::shared_ptr<char>>;

static_assert(!std::is_copy_constructible_v<result<std::unique_ptr<int>>>);
static_assert(std::is_nothrow_move_constructible_v<result<std::string>>);

TEST(result_test, copies_and_destroys_the_side_that_it_holds) {
  auto value = std::make_shared<int>(1);
  auto error = std::make_shared<char>('e');
  {
    counted good{value};
    counted bad{error};
    auto copies = std::pair{good, bad};
    EXPECT_EQ(*copies.first, value);
    EXPECT_EQ(copies.second.error(), error);
    EXPECT_EQ(value.use_count(), 3);
    EXPECT_EQ(error.use_count(), 3);
  }
  EXPECT_EQ(value.use_count(), 1);
  EXPECT_EQ(error.use_count(), 1);
}

TEST(result_test, releases_the_old_side_when_it_is_assigned) {
  auto value = std::make_shared<int>(1);
  auto error = std::make_shared<char>('e');
  counted x{value};
  x = error;
  EXPECT_FALSE(x);
  EXPECT_EQ(value.use_count(), 1);
  x = value;
  EXPECT_EQ(error.use_count(), 1);
  const auto& same = x;
  x = same;
  EXPECT_EQ(*x, value);
  EXPECT_EQ(value.use_count(), 2);
}

TEST(result_test, throws_when_the_missing_side_is_read) {
  const auto good = name_of(1);
  const auto bad = name_of(-1);
  EXPECT_THROW(static_cast<void>(good.error()), std::bad_variant_access);
  EXPECT_THROW(static_cast<void>(*bad), std::bad_variant_access);
  EXPECT_THROW(static_cast<void>(bad->size()), std::bad_variant_access);
}

TEST(reply_test, is_answered_once_and_lost_when_it_is_dropped) {
  std::vector<std::string> got;
  auto note = [&got](result<int> x) {
    got.push_back(x ? std::to_string(*x) : std::string{to_string(x.error())});
  };
  auto answered = make_reply<int>(note);
  answered->answer(1);
  answered->answer(errc::busy);
  answered.reset();
  make_reply<int>(note).reset();
  EXPECT_EQ(got, (std::vector<std::string>{"1", "lost"}));
}

} // namespace jindou
