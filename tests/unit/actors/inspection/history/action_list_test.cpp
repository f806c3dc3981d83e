#include "actors/inspection/history/action_list.hpp"
#include "messages/chat/users/erasure_job.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::inspection {
namespace {

bool erasure_changes_action(const char* uid, const char* command,
                            const char* argument) {
  request asked;
  asked.command = command;
  asked.arguments = {argument};
  action_list before;
  before.add({"shell", "eve", argument, command, named_in(asked)}, 1);
  action_list loaded;
  loaded.decode(before.encode());
  loaded.erase_user(erasure_key(uid));
  return loaded.all().at(0).text != argument;
}

TEST(action_list_test, keeps_a_command_through_many_http_requests) {
  action_list x;
  x.add({"shell", "eve", "ban ann"}, 1);
  for (std::size_t i = 0; i <= action_list::actions_max; ++i)
    x.add({"http", "", std::string(800, 'x')}, 2);
  ASSERT_EQ(x.all().size(), action_list::actions_max + 1);
  EXPECT_EQ(x.all()[0].text, "ban ann");
  EXPECT_EQ(x.all()[1].no, 3U);
  EXPECT_EQ(x.all()[1].text.size(), action_list::text_bytes_max);
}

TEST(action_list_test, a_report_with_its_filing_was_not_listed) {
  const auto id = std::string(32, 'a');
  const auto line = "resolve ban " + id + ":2 --only=open";
  EXPECT_EQ(without_moderator_note(line), line);
  EXPECT_EQ(without_moderator_note(line + " --note is " + id + ":fraud"),
            line + " (the rest is not logged)");
}

TEST(action_list_test, a_moderators_note_was_listed) {
  const auto plain = "resolve recall,ban " + std::string(32, 'a');
  EXPECT_EQ(without_moderator_note(plain), plain);
  const auto cleaned = plain + " (the rest is not logged)";
  for (const auto& line :
       {plain + " --note 'a fraud'", plain + " --note=fraud",
        plain + " --note ban", plain + " --note he is a fraud",
        plain + R"( --note "truncated fra)", cleaned,
        "resolve --note fraud" + plain.substr(7)}) {
    EXPECT_EQ(without_moderator_note(line), cleaned) << line;
    action_list earlier;
    earlier.add({"shell-operates", "mia", line, "resolve"}, 1);
    action_list loaded;
    loaded.decode(earlier.encode());
    EXPECT_EQ(loaded.all().at(0).text, cleaned) << line;
  }
}

TEST(action_list_test, finds_an_erased_user_in_each_kind_of_name) {
  EXPECT_TRUE(erasure_changes_action("a/2", "ban", "a/2"));
  for (const auto* name :
       {"user:ann", "ann/1", "channel:ann@ben/1", "1/ben@ann",
        "ben@ann____cmd/1", "ann|shop/3", "ann/10", "ann@bot/11"})
    EXPECT_TRUE(erasure_changes_action("ann", "hold", name)) << name;
}

TEST(action_list_test, keeps_words_that_only_resemble_an_erased_uid) {
  EXPECT_FALSE(erasure_changes_action("ann", "ban", "anna"));
  EXPECT_FALSE(erasure_changes_action("4", "member", "4"));
  EXPECT_FALSE(erasure_changes_action("4", "payload", "4/2"));
}

TEST(action_list_test, loses_only_the_torn_or_changed_line_of_a_file) {
  action_list x;
  x.add({"shell", "a\tb", "%0a\n\xff%", "", {{1, "ann"}}}, 7);
  const auto line = x.encode();
  for (std::size_t i = 1; i + 1 < line.size(); ++i) {
    auto text = line;
    text[i] = '~';
    action_list loaded;
    EXPECT_EQ(loaded.decode(text.append(line).append(line, 0, i)), 2U) << i;
    EXPECT_EQ(loaded.all(), x.all()) << i;
  }
}

} // namespace
} // namespace jindou::actors::inspection
