#include "actors/chat/push/service/push_content.hpp"
#include "actors/chat/push/service/push_rules.hpp"
#include "actors/chat/push/service/receivers/push_mentions.hpp"
#include "tests/unit/actors/services/push_notifications/push_samples.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::device_push {

namespace {

using test::pushed_group;
using test::pushed_ranges;
using test::waiting_message;

TEST(push_rules_test, considers_only_chat_messages_with_red_dot) {
  using namespace command::append_flags;
  EXPECT_TRUE(can_cause_push(pushed_group, red_dot));
  EXPECT_FALSE(can_cause_push(pushed_group, 0));
  for (const auto flag : {sync_once, imported, no_persist, no_fan_out})
    EXPECT_FALSE(can_cause_push(pushed_group, red_dot | flag));
  for (const auto type :
       {channel_type::live, channel_type::data, channel_type::temp})
    EXPECT_FALSE(can_cause_push({type, "x"}, red_dot));
  EXPECT_FALSE(can_cause_push({channel_type::group, "x____cmd"}, red_dot));
}

TEST(push_rules_test, leaves_out_only_the_group_lines_of_the_system) {
  const auto rings = [](std::string_view from, std::string_view payload) {
    command::append_message x;
    x.flags = command::append_flags::red_dot;
    x.from_uid = from;
    x.payload = payload;
    return can_cause_push(pushed_group, x);
  };
  EXPECT_FALSE(rings("____system", R"({"type":1100})"));
  EXPECT_FALSE(rings("", R"({"type":1100})"));
  EXPECT_TRUE(rings("____system", R"({"type":1101})"));
  EXPECT_TRUE(rings("ann", R"({"type":1100})"));
}

TEST(push_rules_test, names_all_members_but_the_sender) {
  using uids = std::vector<std::string_view>;
  arrival x{waiting_message(1), {"ann", "dan"}};
  x.members = std::make_shared<std::vector<list_member>>(
    std::vector<list_member>{{"ann"}, {"ben"}, {"cem"}});
  EXPECT_EQ(receivers_of(x), (uids{"ben", "cem"}));
  x.push.message = std::make_shared<push_message>(
    push_message{{channel_type::visitors, "vic"}, 1, 1, "ann"});
  EXPECT_EQ(receivers_of(x), (uids{"ben", "cem", "vic"}));
  x.members = nullptr;
  x.push.message = std::make_shared<push_message>(
    push_message{{channel_type::person, "ben@ann"}, 1, 1, "ann"});
  EXPECT_EQ(receivers_of(x), uids{"ben"});
  x.push = waiting_message(1);
  x.is_large = true;
  EXPECT_EQ(receivers_of(x), uids{"dan"});
}

TEST(push_rules_test, thins_out_a_busy_chat_but_keeps_mentions_and_senders) {
  std::vector<arrival> all;
  for (message_seq i = 1; i <= 9; ++i)
    all.push_back({waiting_message(i, i == 4 ? "cem" : "ann")});
  all[1].mentions = {"ben"};
  thin_out(all);
  std::vector<waiting_push> kept;
  kept.reserve(all.size());
  for (const auto& x : all)
    kept.push_back(x.push);
  EXPECT_EQ(pushed_ranges(kept), "1-2 3-4 5-8 9");
}

/// Returns the skipped messages with their causes, and then the chosen one.
std::string decided(std::vector<waiting_push> all, push_facts facts,
                    push_time now = {}) {
  chat_push x{"ben", pushed_group, std::move(all)};
  facts.items.resize(x.all.size());
  const auto res = decide(x, facts, now);
  std::string text;
  for (const auto& [one, why] : res.skipped)
    text.append(skip_cause_names[static_cast<std::size_t>(why)]).append(" ");
  if (!res.chosen)
    return text + '-';
  text += pushed_ranges({take_chosen(x.all, *res.chosen)});
  return x.all.empty() ? text : text + ", then " + pushed_ranges(x.all);
}

TEST(push_rules_test, skips_a_push_for_each_objection) {
  const std::vector one{waiting_message(5)};
  EXPECT_EQ(decided(one, {.may_read = true, .joined_after = 4, .read_to = 4}),
            "5");
  EXPECT_EQ(decided(one, {}), "not_member -");
  EXPECT_EQ(decided(one, {.may_read = true, .joined_after = 5}),
            "not_member -");
  EXPECT_EQ(decided(one, {.may_read = true, .banned = true}), "banned -");
  EXPECT_EQ(decided(one, {.may_read = true, .erased = true}), "erased -");
  EXPECT_EQ(decided(one, {.may_read = true, .muted = true}), "muted -");
  EXPECT_EQ(decided(one, {.may_read = true, .read_to = 5}), "read -");
  EXPECT_EQ(decided(one, {.may_read = true, .items = {{true}}}), "blocked -");
  EXPECT_EQ(decided(one, {.may_read = true}, {0, 3'600'005}), "5");
  EXPECT_EQ(decided(one, {.may_read = true}, {0, 3'600'006}), "too_old -");
  auto brief = *one[0].message;
  brief.expires_ms = 9;
  EXPECT_EQ(decided({{std::make_shared<push_message>(brief)}},
                    {.may_read = true}, {0, 9}),
            "expired -");
}

TEST(push_rules_test, lets_a_mention_pass_a_mute_but_not_a_block) {
  std::vector all{waiting_message(1), waiting_message(2)};
  all[0].mentioned = true;
  EXPECT_EQ(decided(all, {.may_read = true, .muted = true}), "muted 1");
  EXPECT_EQ(decided(all, {.may_read = true, .items = {{true}}}), "blocked 2");
}

TEST(push_rules_test, prefers_a_mention_to_later_small_talk) {
  const auto to_all = test::with_message(
    waiting_message(3), [](auto& x) { x.mentions_all = true; });
  EXPECT_EQ(decided({waiting_message(1), test::waiting_mention(2), to_all,
                     waiting_message(4)},
                    {.may_read = true}),
            "1-2, then 3 4");
  EXPECT_EQ(decided({to_all, waiting_message(4)}, {.may_read = true}),
            "3, then 4");
  EXPECT_EQ(decided({to_all}, {.may_read = true, .muted = true}), "muted -");
}

TEST(push_rules_test, counts_only_a_mark_after_the_end_of_a_stream) {
  std::vector all{waiting_message(1)};
  all[0].marks_from_ms = 50;
  push_facts facts{.may_read = true, .read_to = 1, .marked_ms = 49};
  EXPECT_EQ(decided(all, facts), "1");
  facts.marked_ms = 50;
  EXPECT_EQ(decided(all, facts), "read -");
  EXPECT_EQ(decided(all, {.may_read = true, .read_to = 1, .deleted_to = 1}),
            "read -");
}

TEST(push_rules_test, gives_a_reader_the_delay_for_each_message) {
  const std::vector all{waiting_message(1, "ann", 10),
                        waiting_message(2, "ann", 20)};
  EXPECT_EQ(decided(all, {.may_read = true}, {10}), "1-2");
  EXPECT_EQ(decided(all, {.may_read = true, .read_to = 1}, {10}), "read -");
  EXPECT_EQ(decided(all, {.may_read = true, .read_to = 1}, {20}), "read 2");
}

TEST(push_rules_test, pushes_a_current_reaction_unless_a_message_waits) {
  const auto reaction = test::waiting_reaction(1);
  EXPECT_EQ(decided({reaction},
                    {.may_read = true, .read_to = 1, .items = {{false, "x"}}}),
            "r1");
  EXPECT_EQ(decided({reaction}, {.may_read = true}), "recalled -");
  EXPECT_EQ(decided({waiting_message(2), reaction},
                    {.may_read = true, .items = {{}, {false, "x"}}}),
            "2");
}

TEST(push_rules_test, counts_the_badge_among_the_newest_100_chats) {
  std::vector<badge_chat> all;
  for (message_id id = 1; id <= 150; ++id)
    all.push_back({id, id <= 53});
  EXPECT_EQ(counted_among(all).size(), 3U);
}

TEST(push_mentions_test, counts_a_reply_as_one_of_the_mentioned_uids) {
  using uids = std::vector<std::string>;
  EXPECT_EQ(push_mentions_in(R"({"reply":{"payload":{"from_uid":"x"},
    "from_uid":"ben","from_name":"y"},"mention":{"uids":["cem"]}})")
              .uids,
            (uids{"cem", "ben"}));
  for (const auto* other :
       {R"({"reply":{"from_uid":["ben"]}})", R"({"reply":["from_uid","ben"]})",
        R"({"a":{"reply":{"from_uid":"ben"}}})", R"({"reply":{"from_uid":""}})",
        R"({"reply":1,"b":{"from_uid":"ben"}})", R"({"reply":{"from_uid":"b")"})
    EXPECT_EQ(push_mentions_in(other).uids, uids{}) << other;
  std::string full = R"({"reply":{"from_uid":"ben"},"mention":{"uids":[0)";
  for (int i = 0; i < 50; ++i)
    full += ",\"" + std::to_string(i) + '"';
  EXPECT_EQ(push_mentions_in(full + "]}}").uids.size(), 50U);
  EXPECT_TRUE(push_mentions_in(R"({"mention":{"all":1}})").all);
}

TEST(push_content_test, previews_no_private_stream) {
  auto all = test::one_stream(stream_status::open, "b");
  EXPECT_EQ(preview_of(R"({"content":"a"})", all), "b");
  all[0].visibility = "private";
  EXPECT_EQ(preview_of(R"({"content":"a"})", all), "a");
}

TEST(push_content_test, removes_the_marks_of_markdown_before_it_shortens) {
  const auto shown = [](const std::string& content, const std::string& more) {
    return plain_preview_of(R"({"content":")" + content + '"' + more + '}');
  };
  const std::string markdown = R"(,"format":"markdown")";
  EXPECT_EQ(shown("**a**", ""), "**a**");
  EXPECT_EQ(shown("# **a**", markdown), "a");
  EXPECT_EQ(shown("# **a**", markdown + R"(,"typed":true)"), "# a");
  EXPECT_EQ(shown("**" + std::string(600, 'a') + "**", markdown),
            std::string(512, 'a'));
  EXPECT_EQ(
    plain_preview_of("{}", test::one_stream(stream_status::open, "## a")), "a");
}

TEST(push_content_test, previews_the_content_of_any_type) {
  EXPECT_EQ(preview_of(R"({"type":1,"content":"a\nb"})"), "a\nb");
  EXPECT_EQ(preview_of(R"({"type":2,"content":"caption"})"), "caption");
  EXPECT_EQ(preview_of(R"({"type":"order","content":"Paid"})"), "Paid");
  for (const auto* other :
       {R"({"type":2,"url":"a"})", R"({"type":1,"content":7})", "plain", ""})
    EXPECT_EQ(preview_of(other), "") << other;
  const std::string start(511, 'a');
  EXPECT_EQ(preview_of(R"({"type":1,"content":")" + start + "é\"}"), start);
}

TEST(push_content_test, shows_names_or_ids_and_has_a_tag_for_each_receiver) {
  const auto message = waiting_message(7).message;
  const auto named = content_of(*message, "ben", {"Team", "Ann", "hi"});
  EXPECT_EQ(named.title + '|' + named.body, "Team|Ann: hi");
  const auto plain = content_of(*message, "cem", {});
  EXPECT_EQ(plain.title + '|' + plain.body, "ann|");
  const auto notice = waiting_message(7, "____system").message;
  EXPECT_EQ(content_of(*notice, "ben", {"Team", "", "hi"}).body, "hi");
  EXPECT_EQ(content_of(*notice, "ben", {}).title, "");
  EXPECT_NE(content_of(*message, "ben", {}, true).tag, named.tag);
  EXPECT_NE(named.tag, plain.tag);
  const push_message direct{{channel_type::person, "ben@ann"}, 1, 1, "ann"};
  const auto own = content_of(direct, "ben", {"", "Ann", "hi", "+"});
  EXPECT_EQ(own.title + '|' + own.body, "Ann|+ \"hi\"");
  EXPECT_EQ(own.data.at(2).second, "ann");
}

TEST(push_content_test, shows_no_content_that_is_itself_json) {
  const auto shown = [](const std::string& content) {
    return preview_of(R"({"type":9,"content":")" + content + "\"}");
  };
  EXPECT_EQ(shown(R"({\"order\":7})"), "");
  EXPECT_EQ(shown(R"( [1,\")" + std::string(600, 'x') + R"(\"]\n)"), "");
  for (const auto* text : {"42", "true", "[smile]", "[1] see this", "{name}"})
    EXPECT_EQ(shown(text), text);
  EXPECT_EQ(preview_of(R"({"type":"order","content":"[1]"})"), "");
  EXPECT_EQ(preview_of(R"({"type":1,"content":"[1]"})"), "[1]");
}

} // namespace

} // namespace jindou::actors::device_push
