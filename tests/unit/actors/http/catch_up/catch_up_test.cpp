#include "actors/chat/conversations/api/catch_up/changed_chats.hpp"
#include "actors/chat/conversations/api/catch_up/sync_cursor.hpp"

#include <gtest/gtest.h>

#include <string>

namespace jindou::actors::http {

namespace {

sync_cursor sample_cursor() {
  return {1, 2, 3, {5, 0, 700}, {6, 1, 1ULL << 40}, {2, "team"}};
}

changed_chat chat_with(const char* id, chat_news news,
                       message_seq deleted_at = 0, channel_end end = {}) {
  return {{{2, id}, 0, deleted_at}, news, end};
}

/// Lists the ids, with "-" for a deleted chat and "!" for one that was left.
std::string fates_in(changed_chats& page) {
  std::string res;
  for (const auto& x : page.take())
    res += x.of.channel.id
           + (x.fate == chat_fate::listed    ? ""
              : x.fate == chat_fate::deleted ? "-"
                                             : "!");
  return res;
}

} // namespace

// Devices store cursors, so every later version must read this one.
TEST(sync_cursor_test, keeps_its_format) {
  const std::string text = "FwyjeQEBAAAAAAAAAAIAAAAAAAAAAwAAAAAAAAADAAIF"
                           "AAAAvAIDAAYGAAAAAAABAAAAAAAAAAAAAAECdGVhbQ==";
  EXPECT_EQ(sample_cursor().text(), text);
  EXPECT_EQ(sync_cursor::parse(text), sample_cursor());
}

TEST(sync_cursor_test, rejects_every_changed_or_shortened_text) {
  const auto text = sample_cursor().text();
  for (std::size_t i = 0; i < text.size(); ++i) {
    auto changed = text;
    changed[i] = text[i] == 'A' ? 'B' : 'A';
    EXPECT_FALSE(sync_cursor::parse(changed)) << i;
    EXPECT_FALSE(sync_cursor::parse(text.substr(0, i))) << i;
  }
}

TEST(sync_cursor_test, fits_its_limit_with_the_most_groups) {
  const group_positions all(limits::slots, UINT64_MAX);
  const sync_cursor x{1, 2, 3, all, all, {1, std::string(4'096, 'a')}};
  EXPECT_LE(x.text().size(), sync_cursor_bytes_max);
  EXPECT_EQ(sync_cursor::parse(x.text()), x);
}

TEST(sync_cursor_test, continues_only_in_its_store_and_epoch) {
  const sync_cursor x{1, 2, 3, {5, 7}};
  EXPECT_EQ(x.check({1, 2, 3}, {5, 7}), reset_reason::none);
  EXPECT_EQ(x.check({1, 2, 3}, {5, 0}), reset_reason::none);
  EXPECT_EQ(x.check({1, 2, 3}, {5, 6}), reset_reason::other_store);
  EXPECT_EQ(x.check({1, 2, 3}, {5, 7, 9}), reset_reason::other_store);
  EXPECT_EQ(x.check({1, 9, 3}, {5, 7}), reset_reason::other_store);
  EXPECT_EQ(x.check({1, 9, 4}, {5, 7}), reset_reason::content_epoch);
}

TEST(sync_cursor_test, ends_a_round_where_its_first_page_began) {
  sync_cursor x{1, 2, 3, {5, 7}};
  x.begin_round({6, 4});
  x.passed = {2, "a"};
  x.begin_round({9, 9});
  EXPECT_EQ(x.passed.id, "a");
  x.end_round();
  EXPECT_EQ(x, (sync_cursor{1, 2, 3, {6, 7}}));
}

TEST(changed_chats_test, merges_the_left_chats_after_the_cursor) {
  const sync_cursor from{.known = {1}, .passed = {2, "a"}};
  changed_chats page{from, 3, {{2, "a"}, {2, "b"}, {2, "c"}, {2, "e"}}};
  page.add(chat_with("c", {.messages = true}), true);
  page.add(chat_with("d", {.messages = true}), true);
  page.pass({2, "d"});
  EXPECT_FALSE(page.has_more());
  page.finish();
  EXPECT_TRUE(page.has_more());
  EXPECT_EQ(fates_in(page), "b!cd");
}

TEST(changed_chats_test, shows_a_former_member_nothing_but_the_removal) {
  changed_chats page{{.known = {1}}, 9, {}};
  page.add(chat_with("a", {true, true, true, true}), false);
  page.add(chat_with("b", {.members = true, .removal = true}), false);
  EXPECT_EQ(fates_in(page), "b!");
}

TEST(changed_chats_test, counts_a_chat_as_deleted_until_it_has_a_new_message) {
  for (const auto is_full_list : {false, true}) {
    changed_chats page{{.known = group_positions(is_full_list ? 0 : 1)}, 9, {}};
    page.add(chat_with("a", {}, 4, {4, 1}), true);
    page.add(chat_with("b", {}, 4, {5, 1}), true);
    page.add(chat_with("c", {}, 4, {5, 1, 0, 1}), true); // recalled
    page.add(chat_with("d", {}, 4, {5, 0}), true);       // purged
    EXPECT_EQ(fates_in(page), is_full_list ? "b" : "a-bc-d-");
  }
}

} // namespace jindou::actors::http
