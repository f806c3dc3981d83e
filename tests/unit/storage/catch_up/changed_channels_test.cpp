#include "storage/state/changed_channels.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace jindou::storage {
namespace {

class changed_channels_test : public testing::Test {
protected:
  /// Each letter is a channel, and has its own log entry in the group.
  void note(const std::string& ids, group_id group = 1) {
    for (const auto id : ids)
      all.note(group, ++applied[group - 1], channel_type::group, {&id, 1});
  }

  static std::string letters(const std::vector<channel_key>& channels) {
    std::string res;
    for (const auto& x : channels)
      res += x.id;
    std::ranges::sort(res);
    return res;
  }

  /// Returns the letters of a page, and "+" if more follow.
  std::string after(std::uint64_t& position, std::size_t most = 9) const {
    const auto page = all.after(position, most);
    if (!page)
      return "too old";
    position = page->position;
    return letters(page->channels) + (page->has_more ? "+" : "");
  }

  std::string since(const group_positions& cursor, std::size_t most = 9) const {
    const auto found = all.since(cursor, most);
    return found ? letters(*found) : "unknown";
  }

  /// Returns those of a to e that can have changed in group 1.
  std::string suspects(const group_positions& cursor) const {
    std::string res = "abcde";
    std::erase_if(res, [&](char id) {
      return !all.may_have_changed(1, cursor, {channel_type::group, {id}});
    });
    return res;
  }

  changed_channels all{3, 3};
  group_positions applied{1, 1};
};

TEST_F(changed_channels_test, names_each_channel_at_its_last_change) {
  auto at = all.follow();
  note("ab");
  note("x", 2);
  note("aaca");
  EXPECT_EQ(after(at, 2), "bx+");
  EXPECT_EQ(after(at), "ac");
  EXPECT_EQ(after(at), "");
}

TEST_F(changed_channels_test, says_when_it_has_forgotten_a_change) {
  auto first = all.follow();
  note("a");
  auto second = all.follow();
  note("bcd");
  EXPECT_EQ(after(first), "too old");
  EXPECT_EQ(after(second), "bcd");
  all.begin_at(2, 1);
  auto third = all.follow();
  note("e");
  EXPECT_EQ(after(second), "too old");
  EXPECT_EQ(after(third), "e");
}

TEST_F(changed_channels_test, names_the_changes_after_a_cursor) {
  all.follow();
  note("ab");
  const auto cursor = applied;
  EXPECT_EQ(suspects(cursor), "");
  note("ca");
  note("e", 2);
  EXPECT_EQ(suspects(cursor), "ac");
  EXPECT_EQ(since(cursor), "ace");
  EXPECT_EQ(since(cursor, 2), "unknown");
  note("d");
  EXPECT_EQ(suspects(cursor), "acd") << "it has forgotten only an older change";
  note("e");
  EXPECT_EQ(suspects(cursor), "abcde");
  EXPECT_EQ(since(cursor), "unknown");
}

TEST_F(changed_channels_test, suspects_all_channels_for_a_time_that_it_missed) {
  const auto before_follow = applied;
  note("a");
  all.follow();
  EXPECT_EQ(suspects(before_follow), "abcde");
  EXPECT_EQ(suspects(applied), "");
  EXPECT_EQ(suspects({0, 1}), "abcde");
  EXPECT_EQ(since({applied[0], 0}), "unknown");
  all.begin_at(1, applied[0] + 1);
  EXPECT_EQ(suspects(applied), "abcde") << "a snapshot";
}

} // namespace
} // namespace jindou::storage
