#include "actors/chat/conversations/api/newest_conversations.hpp"
#include "messages/basics/channel_id.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <string>
#include <vector>

using namespace jindou;
using namespace jindou::actors::http;

namespace {

conversation_view in_group(const std::string& id, message_seq read_to = 0) {
  return {{channel_type::group, id}, read_to, 0, 0};
}

std::vector<std::string> ids_of(const std::vector<listed_conversation>& all) {
  std::vector<std::string> out;
  for (auto& x : all)
    out.push_back(x.of.channel.id);
  return out;
}

/// Accepts the candidates for which `passes` is true, and returns the
/// selection.
template <class F>
std::vector<listed_conversation> checked_by(newest_conversations& x, F passes) {
  for (auto some = x.take_candidates(); !some.empty();
       some = x.take_candidates()) {
    std::erase_if(some, [&](auto& one) { return !passes(one.end.last_at); });
    x.accept(std::move(some));
  }
  return x.take();
}

std::vector<listed_conversation> all_accepted(newest_conversations& x) {
  return checked_by(x, [](auto) { return true; });
}

using names = std::vector<std::string>;

} // namespace

TEST(newest_conversations_test, keeps_those_with_the_newest_messages) {
  std::vector<std::uint64_t> places;
  for (std::uint64_t i = 1; i <= 5'000; ++i)
    places.push_back(i);
  std::shuffle(places.begin(), places.end(), std::mt19937{7});
  conversation_sync_request by;
  for (std::size_t most : {1, 3, 1'000}) {
    newest_conversations some{by, most};
    for (auto at : places)
      some.add(in_group(std::to_string(at)), {1, at});
    auto found = all_accepted(some);
    ASSERT_EQ(found.size(), most);
    for (std::size_t i = 0; i < most; ++i)
      EXPECT_EQ(found[i].end.last_at, 5'000 - i);
  }
}

TEST(newest_conversations_test, replaces_candidates_that_fail_the_check) {
  const conversation_sync_request by;
  newest_conversations some{by, 2};
  for (std::uint64_t i = 1; i <= 3'000; ++i)
    some.add(in_group(std::to_string(i)), {1, i});
  auto checks = 0;
  auto found = checked_by(
    some, [&](auto at) { return ++checks > 0 && at % 1'000 == 1; });
  EXPECT_EQ(ids_of(found), (names{"2001", "1001"}));
  EXPECT_LT(checks, 2'300);
}

TEST(newest_conversations_test, keeps_all_if_the_limit_is_zero) {
  conversation_sync_request by;
  newest_conversations all{by, 0};
  for (std::uint64_t i = 1; i <= 100; ++i)
    all.add(in_group("g"), {1, i});
  EXPECT_EQ(all_accepted(all).size(), 100U);
}

TEST(newest_conversations_test, passes_over_what_has_nothing_to_show) {
  conversation_sync_request by;
  auto kept = [&by](conversation_view of, message_seq last) {
    newest_conversations some{by, 9};
    some.add(std::move(of), {last, 1});
    return !all_accepted(some).empty();
  };
  EXPECT_FALSE(kept(in_group("g"), 0));
  EXPECT_TRUE(kept(in_group("g", 5), 5));
  EXPECT_FALSE(kept({{2, "g"}, 0, 5, 0}, 5)) << "deleted up to there";
  EXPECT_FALSE(kept({{1, person_channel_id("u", "____system")}, 0, 0, 0}, 5));
  by.only_new = by.only_unread = true;
  EXPECT_FALSE(kept(in_group("g", 5), 5));
  EXPECT_TRUE(kept(in_group("g", 4), 5));
  by.known[{2, "g"}] = 2;
  EXPECT_FALSE(kept(in_group("g", 5), 5)) << "new for the client, but read";
  by.only_unread = false;
  EXPECT_TRUE(kept(in_group("g", 5), 5));
}

TEST(newest_conversations_test, gives_the_page_that_is_asked_for) {
  conversation_sync_request by;
  by.page_size = 2;
  auto page = [&by](std::size_t n) {
    by.page = n;
    std::vector<listed_conversation> all;
    for (auto* id : {"a", "b", "c", "d", "e", "f"})
      all.push_back({in_group(id), {}});
    keep_page(all, by, 5);
    return ids_of(all);
  };
  EXPECT_EQ(page(0), (names{"a", "b", "c", "d", "e"}));
  EXPECT_EQ(page(1), (names{"a", "b"}));
  EXPECT_EQ(page(3), (names{"e"})) << "there are five on all pages";
  EXPECT_EQ(page(4), names{});
  by.page = 2;
  EXPECT_EQ(conversations_needed(by, 5), 4U);
}
