#include "actors/chat/conversations/badge_walk.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <random>
#include <set>
#include <string>
#include <vector>

namespace jindou::actors {
namespace {

/// Answers the queries of a walk like the store, for one user.
class badge_walk_test : public testing::Test {
protected:
  static channel_key chat(std::size_t n) {
    return {channel_type::group, std::to_string(n)};
  }

  void fill(std::size_t count) {
    for (std::size_t i = 0; i < count; ++i)
      write(i);
  }

  void write(std::size_t n) {
    changes.push_back(chat(n));
    chats[chat(n)] = changes.size();
  }

  badge_page page_for(const fetch_badge_page& x) {
    badge_page res{.position = changes.size()};
    std::set<channel_key> asked{x.channels.begin(), x.channels.end()};
    if (x.changed_after == 0) {
      for (auto i = chats.upper_bound(x.after);
           i != chats.end() && asked.size() < fetch_badge_page::chats_max; ++i)
        asked.insert(i->first);
      if (asked.size() == fetch_badge_page::chats_max)
        res.next = *asked.rbegin();
    } else if (x.changed_after < forgotten_to) {
      return {.is_too_old = true};
    } else {
      res.position = std::min(res.position, x.changed_after + 250);
      res.has_more_changes = res.position < changes.size();
      for (auto i = x.changed_after; i < res.position; ++i)
        asked.insert(changes[i]);
    }
    for (const auto& key : asked)
      if (chats.contains(key))
        res.chats.push_back({chats[key], true, key});
    return res;
  }

  /// Expects that a walk finds the newest chats. Returns its queries.
  std::size_t walk() {
    badge_walk x{"ann", memory};
    std::size_t res = 1;
    while (!x.add(page_for(x.query())))
      ++res;
    std::vector<message_id> found;
    std::vector<message_id> all;
    for (const auto& one : x.take())
      found.push_back(one.last_id);
    for (const auto& [key, id] : chats)
      all.push_back(id);
    for (auto* ids : {&found, &all}) {
      std::ranges::sort(*ids, std::greater{});
      ids->resize(std::min(ids->size(), badge_chats_max));
    }
    EXPECT_EQ(found, all);
    return res;
  }

  std::map<channel_key, message_id> chats;
  std::vector<channel_key> changes;
  std::uint64_t forgotten_to = 0;
  badge_memory memory;
};

TEST_F(badge_walk_test, reads_a_long_list_once) {
  fill(40'050);
  EXPECT_EQ(walk(), 401U);
  for (const auto n : {7U, 50'000U, 7U}) {
    write(n);
    EXPECT_EQ(walk(), 1U);
  }
}

TEST_F(badge_walk_test, remembers_no_short_list) {
  fill(450);
  EXPECT_EQ(walk(), 5U);
  EXPECT_TRUE(memory.empty());
}

TEST_F(badge_walk_test, reads_all_again_if_the_changes_do_not_help) {
  fill(1'050);
  walk();
  write(3);
  forgotten_to = changes.size();
  EXPECT_EQ(walk(), 1U + 11U);
  changes.resize(changes.size() + 100'000, {channel_type::group, "foreign"});
  write(4);
  EXPECT_EQ(walk(), 11U + 11U);
}

TEST_F(badge_walk_test, follows_chats_that_come_and_go) {
  std::mt19937 random{1};
  fill(3'000);
  for (int round = 0; round < 100 && !HasFailure(); ++round) {
    for (auto n = random() % 80; n > 0; --n)
      write(random() % 4'000);
    // The newest ones go, so that the spare chats run out.
    for (auto n = random() % 300; n > 0; --n)
      chats.erase(changes[changes.size() - 1 - (random() % 600)]);
    walk();
  }
}

TEST_F(badge_walk_test, forgets_the_user_with_the_oldest_badge) {
  for (std::size_t i = 0; i < badge_walk::remembered_users_max; ++i)
    memory[std::to_string(i)].position = i == 7 ? 1 : 2;
  fill(1'050);
  walk();
  EXPECT_EQ(memory.size(), badge_walk::remembered_users_max);
  EXPECT_TRUE(memory.contains("ann") && !memory.contains("7"));
}

} // namespace
} // namespace jindou::actors
