#include "actors/chat/conversations/api/catch_up/ranked_chats.hpp"

#include <gtest/gtest.h>

#include <string>

namespace jindou::actors::http {

namespace {

ranked_chat ranked_group(const char* id, message_id last, bool pinned = false) {
  const conversation_view of{{2, id}};
  return {of, rank_chat(of, {1, 1, last}, pinned)};
}

} // namespace

TEST(ranked_chats_test, lists_each_chat_once_with_pinned_chats_first) {
  std::string ids;
  std::optional<chat_rank> after;
  for (auto more = true; more; ids += '|') {
    ranked_chats chats{after, 2};
    chats.add(
      {ranked_group("a", 5), ranked_group("b", 9), ranked_group("c", 2)});
    chats.add({ranked_group("d", 1, true), ranked_group("e", 7)});
    for (const auto& x : chats.page())
      ids += x.of.channel.id;
    after = chat_rank::parse(chats.page().back().rank.text());
    more = chats.has_more();
  }
  EXPECT_EQ(ids, "db|ea|c|");
}

TEST(ranked_chats_test, separates_chats_with_the_same_activity) {
  EXPECT_NE(ranked_group("a", 5).rank, ranked_group("b", 5).rank);
}

TEST(ranked_chats_test, does_not_show_the_time_of_a_hidden_message) {
  const conversation_view of{{2, "a"}, 0, 3, message_id_epoch_ms + 1};
  EXPECT_EQ(rank_chat(of, {3, 1, 1ULL << 40}, false).activity, 1U << 22);
  EXPECT_EQ(rank_chat(of, {4, 1, 1ULL << 40}, false).activity, 1ULL << 40);
}

TEST(ranked_chats_test, rejects_a_malformed_rank) {
  for (const auto* text : {"", "1", "1.2", "1..2", "1.2.3.4", "a.2.3", "1.2."})
    EXPECT_FALSE(chat_rank::parse(text)) << text;
}

} // namespace jindou::actors::http
