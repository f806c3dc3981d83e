#include "actors/chat/conversations/api/catch_up/sync_cursor.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::http {

namespace {

named_value stored_start_mark(const start_mark& x) {
  return {1, x.put().name, x.put().value};
}

} // namespace

TEST(cursor_rollback_test, a_cursor_keeps_its_terms_and_its_issuer) {
  const group_positions most(limits::slots, UINT64_MAX);
  const sync_cursor x{
    1, 2, 3, most, most, {1, std::string(4'096, 'a')}, most, {4, 5, 6}};
  EXPECT_LE(x.text().size(), sync_cursor_bytes_max);
  EXPECT_EQ(sync_cursor::parse(x.text()), x);
}

TEST(cursor_rollback_test, compares_only_the_terms_that_both_sides_know) {
  sync_cursor x{.known = {5, 7, 9}, .terms = {2, 0, 3}};
  EXPECT_FALSE(x.has_other_terms({2, 4, 0}));
  EXPECT_TRUE(x.has_other_terms({2, 4, 4}));
  x.note_terms({5, 4, 0});
  EXPECT_EQ(x.terms, (group_terms{5, 4, 3}));
}

TEST(cursor_rollback_test, a_mark_is_lost_unless_it_is_stored_or_too_old) {
  const start_mark x{1, 2, 77};
  std::vector stored{stored_start_mark({1, 1, 11})};
  EXPECT_TRUE(x.is_lost(stored));
  stored.push_back(stored_start_mark({1, 2, 78}));
  EXPECT_TRUE(x.is_lost(stored));
  stored.back() = stored_start_mark(x);
  EXPECT_FALSE(x.is_lost(stored));
  const start_mark later{1, 2 + start_mark::kept_max, 79};
  EXPECT_EQ(later.put().name, x.put().name);
  stored.back() = stored_start_mark(later);
  EXPECT_FALSE(x.is_lost(stored));
  EXPECT_EQ(start_mark::newest(1, stored), later);
  EXPECT_FALSE(start_mark{}.is_lost({}));
}

} // namespace jindou::actors::http
