#include "messages/basics/channel_id.hpp"
#include "storage/chat/conversations/catch_up_reads.hpp"
#include "storage/chat/conversations/chat_candidates.hpp"
#include "storage/chat/groups/observer_reads.hpp"
#include "storage/chat/marks/mark_reads.hpp"
#include "tests/support/random_revisions.hpp"
#include "tests/support/random_social.hpp"
#include "tests/support/seed.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <vector>

namespace jindou::test {

namespace {

class chat_candidates_test : public testing::Test {
protected:
  chat_candidates_test() {
    slots.fill(twin_driver::group);
    twin.run(std::vector<byte_vector>{twin.make.newest_level()});
  }

  std::uint64_t now() {
    return twin.replica().mark().applied;
  }

  static channel_key chat_with(const std::string& peer) {
    return {channel_type::person, person_channel_id("u0", peer)};
  }

  /// They sort before the chats of the random commands.
  void open_chats(int count) {
    std::vector<byte_vector> all;
    for (auto i = 0; i < count; ++i)
      all.push_back(twin.make(command::conversations_open{
        {channel_type::person, "a" + std::to_string(i) + "@u0"},
        0,
        0,
        {"u0"}}));
    twin.run(std::move(all));
  }

  /// Reads all pages. The position 0 gives the whole list.
  std::vector<channel_key> candidates(const std::string& uid,
                                      std::uint64_t after) {
    std::vector<channel_key> res;
    rows_read = 0;
    for (fetch_chat_candidates query{uid, {after}, {}, {}};;) {
      const auto page = *storage::candidates_of(query, twin.replica(),
                                                twin.state->changes, slots);
      EXPECT_LE(page.chats.size(), fetch_chat_news::channels_max);
      rows_read += page.rows_read;
      for (const auto& x : page.chats)
        res.push_back(x.channel);
      if (!page.next)
        return res;
      query.passed = *page.next;
    }
  }

  bool has_news(const std::string& uid, const channel_key& chat,
                std::uint64_t after) {
    auto& of = twin.replica();
    const auto peer = profile_channel_of(chat, uid);
    return storage::channel_news_of(of, chat, after)->any()
           || *storage::has_new_receipts(of, chat, after)
           || *storage::has_changed_conversation(of, uid, chat, after)
           || *storage::is_new_observer(of, chat, uid, after)
           || *storage::has_new_profile(of, peer, uid, after);
  }

  void change_something(random_commands& next) {
    const auto peer = next.uid();
    twin.run(next());
    twin.run(random_social_command(next));
    twin.run(random_revision(*twin.memory, next));
    twin.run(random_reaction(*twin.memory, next));
    if (next.below(4) == 0)
      twin.run(command::conversations_open{chat_with(peer), 0, 0, {"u0"}});
    if (next.below(4) == 0)
      twin.run(profile_of(peer));
    if (next.below(20) == 0)
      twin.cut();
    if (next.below(100) == 0)
      twin.open();
  }

  command::profile_put profile_of(const std::string& uid) {
    return {{channel_type::person, uid}, "", {std::to_string(now())}, 0};
  }

  twin_driver twin;
  std::array<group_id, limits::slots> slots = {};
  std::size_t rows_read = 0;
};

} // namespace

TEST_F(chat_candidates_test, include_each_chat_with_news) {
  const auto seed = drawn_seed();
  SCOPED_TRACE("seed " + std::to_string(seed));
  random_commands next{seed};
  open_chats(600);
  std::size_t with_news = 0;
  for (auto round = 0; round < 200; ++round) {
    change_something(next);
    const auto after = now() - next.below(12);
    const auto uid = "u" + std::to_string(next.below(3));
    const auto found = candidates(uid, after);
    EXPECT_TRUE(std::ranges::is_sorted(found));
    for (const auto& chat : candidates(uid, 0)) {
      const auto is_needed = has_news(uid, chat, after);
      with_news += is_needed ? 1 : 0;
      ASSERT_TRUE(!is_needed || std::ranges::binary_search(found, chat))
        << chat.id << " of " << uid << " in round " << round;
    }
  }
  EXPECT_GT(with_news, 0U);
}

TEST_F(chat_candidates_test, of_a_long_list_cost_only_its_changes) {
  const channel_key team{channel_type::group, "team"};
  open_chats(3'000);
  twin.run(command::conversations_open{team, 0, 0, {"u0"}});
  twin.run(command::conversations_open{chat_with("zoe"), 0, 0, {"u0"}});
  EXPECT_EQ(candidates("u0", 0).size(), 3'002U);
  const auto cursor = now();
  EXPECT_TRUE(candidates("u0", cursor).empty());
  EXPECT_LT(rows_read, 600U);
  twin.run(command::conversation_read{"u0", team, 0, 1});
  twin.run(profile_of("zoe"));
  twin.run(profile_of("stranger"));
  EXPECT_EQ(candidates("u0", cursor), (std::vector{chat_with("zoe"), team}));
  EXPECT_LT(rows_read, 600U);
  twin.cut();
  twin.open();
  EXPECT_EQ(candidates("u0", cursor).size(), 3'002U) << "after a restart";
}

} // namespace jindou::test
