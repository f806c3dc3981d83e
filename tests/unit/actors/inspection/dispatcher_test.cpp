#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/port/dispatcher.hpp"

#include <gtest/gtest.h>

#include <stdexcept>

namespace jindou::actors::inspection {
namespace {

using row = std::vector<std::string>;

class dispatcher_test : public testing::Test {
protected:
  dispatcher_test() {
    node_parts parts;
    parts.version = "1.2.3";
    parts.node = 7;
    commands = all_commands(parts);
  }

  /// Adds a `list` command that returns three rows.
  void add_list() {
    shell_command x;
    x.name = "list";
    x.example = "list --limit 2";
    x.run = [](const request&, const reply_ptr<table>& answer) {
      table res;
      res.columns = {{"key"}, {"queue", kind::number}};
      res.rows = {{"b", "9"}, {"a", "100"}, {"c", ""}};
      answer->answer(std::move(res));
    };
    commands.add(std::move(x));
  }

  void add(std::string_view name, role needs,
           std::function<void(const request&, const reply_ptr<table>&)> run) {
    shell_command x;
    x.name = name;
    x.needs = needs;
    x.example = name;
    x.run = std::move(run);
    commands.add(std::move(x));
  }

  table answer_to(const std::string& text) {
    dispatcher aut{commands,
                   {"look-secret", "operate-secret", "moderate-secret"}};
    std::vector<std::string> answers;
    aut.ask(text, {}, make_reply<std::string>([&](result<std::string> x) {
              answers.push_back(*x);
            }));
    EXPECT_EQ(answers.size(), 1U);
    return *decode_table(answers.at(0));
  }

  table ask(const std::string& line,
            const std::string& secret = "look-secret") {
    question x;
    x.secret = secret;
    x.who = "somebody";
    x.line = line;
    return answer_to(encode(x));
  }

  registry commands;
};

TEST_F(dispatcher_test, answers_a_command_in_facts) {
  auto got = ask("version");
  EXPECT_EQ(got.end, outcome::ok);
  ASSERT_EQ(got.facts.size(), 2U);
  EXPECT_EQ(got.facts[0].text, "1.2.3");
  EXPECT_EQ(got.facts[1].name, "node");
  EXPECT_EQ(got.facts[1].text, "7");
  EXPECT_EQ(got.facts[1].is, kind::number);
}

TEST_F(dispatcher_test, rejects_a_wrong_secret) {
  for (auto* secret : {"", "look-secreT", "look-secret "}) {
    auto got = ask("version", secret);
    EXPECT_EQ(got.end, outcome::refused);
    EXPECT_TRUE(got.facts.empty());
  }
}

TEST_F(dispatcher_test, rejects_all_requests_if_it_has_no_secrets) {
  dispatcher aut{commands, {}};
  question x;
  x.line = "version";
  aut.ask(encode(x), {}, make_reply<std::string>([](result<std::string> got) {
            EXPECT_EQ(decode_table(*got)->end, outcome::refused);
          }));
}

TEST_F(dispatcher_test, requires_the_operate_role_for_admin_commands) {
  int calls = 0;
  add("order", role::operate, [&](auto& x, auto& answer) {
    EXPECT_EQ(x.who, "somebody");
    ++calls;
    answer->answer(table{});
  });
  EXPECT_EQ(ask("order").end, outcome::refused);
  EXPECT_EQ(calls, 0);
  EXPECT_EQ(ask("order", "operate-secret").end, outcome::ok);
  EXPECT_EQ(ask("version", "operate-secret").end, outcome::ok);
  EXPECT_EQ(calls, 1);
}

TEST_F(dispatcher_test, gives_a_moderator_only_the_commands_of_that_role) {
  add("evidence", role::moderate,
      [](auto&, auto& answer) { answer->answer(table{}); });
  commands.all().back().for_moderators = true;
  EXPECT_EQ(ask("evidence", "moderate-secret").end, outcome::ok);
  EXPECT_EQ(ask("evidence", "operate-secret").end, outcome::ok);
  EXPECT_EQ(ask("evidence").end, outcome::refused);
  for (const auto* line : {"version", "list", "unknown", "", "\"evidence"})
    EXPECT_EQ(ask(line, "moderate-secret").end, outcome::refused) << line;
  question tab;
  tab.secret = "moderate-secret";
  tab.line = "evidence ";
  tab.complete = true;
  EXPECT_EQ(answer_to(encode(tab)).end, outcome::refused);
}

TEST_F(dispatcher_test, names_the_cause_of_a_line_it_cannot_read) {
  EXPECT_EQ(ask("").end, outcome::usage);
  EXPECT_EQ(ask("versoin").notes.at(0),
            "there is no command 'versoin'. Run `help` to list the commands.");
  EXPECT_EQ(ask("version \"x").notes.at(0), "a quote is not closed");
  EXPECT_EQ(ask("version now").notes.at(0), "usage: version. Example: version");
  EXPECT_EQ(ask("version --limit 0").end, outcome::usage);
}

TEST_F(dispatcher_test, rejects_malformed_requests) {
  for (std::string text : {"", "{", "[]", "7", "{\"version\":1}", "\xff\xfe",
                           R"({"version":1,"secret":7,"who":"","line":""})"}) {
    auto got = answer_to(text);
    EXPECT_EQ(got.end, outcome::usage) << text;
    EXPECT_EQ(got.notes.at(0),
              "the request is not a valid jindou-shell request");
  }
  EXPECT_EQ(answer_to(std::string(question_bytes_max + 1, ' ')).end,
            outcome::usage);
}

TEST_F(dispatcher_test, names_both_versions_to_a_shell_of_another_one) {
  question x;
  x.version = 2;
  EXPECT_EQ(answer_to(encode(x)).notes.at(0),
            "the node uses version 1 of the shell protocol, but the shell uses "
            "version 2");
}

TEST_F(dispatcher_test, casts_no_huge_number_to_an_integer) {
  EXPECT_TRUE(
    answer_to(R"({"version":6e40})").notes.at(0).ends_with("uses version 0"));
  auto got = decode_table(R"({"outcome":"ok","facts":[],"columns":[],"rows":[],
                              "total":6e40,"notes":[],"next":""})");
  ASSERT_TRUE(got);
  EXPECT_EQ(got->total, 0u);
}

TEST_F(dispatcher_test, truncates_a_list_and_reports_its_total) {
  add_list();
  auto got = ask("list --limit 2");
  EXPECT_EQ(got.rows, (std::vector<row>{{"b", "9"}, {"a", "100"}}));
  EXPECT_EQ(got.total, 3U);
}

TEST_F(dispatcher_test, sorts_numbers_from_the_largest_and_texts_from_a) {
  add_list();
  auto by_queue = ask("list --sort queue");
  EXPECT_EQ(by_queue.rows,
            (std::vector<row>{{"a", "100"}, {"b", "9"}, {"c", ""}}));
  EXPECT_EQ(ask("list --sort key").rows.at(0), (row{"a", "100"}));
  EXPECT_EQ(ask("list --sort size").notes.at(0),
            "there is no column 'size'. The columns are: key, queue");
}

TEST_F(dispatcher_test, answers_for_a_command_that_throws_or_drops_its_reply) {
  add("throws", role::look,
      [](auto&, auto&) { throw std::runtime_error{"no luck"}; });
  add("drops", role::look, [](auto&, auto&) {});
  EXPECT_EQ(ask("throws").end, outcome::failed);
  EXPECT_EQ(ask("throws").notes.at(0), "no luck");
  EXPECT_EQ(ask("drops").end, outcome::failed);
}

TEST_F(dispatcher_test, replaces_invalid_utf8) {
  add("bytes", role::look, [](auto&, auto& answer) {
    table res;
    res.columns = {{"key"}};
    res.rows = {{"\xff"}};
    answer->answer(std::move(res));
  });
  EXPECT_EQ(ask("bytes").rows.at(0), row{"\xef\xbf\xbd"});
}

TEST_F(dispatcher_test, does_not_truncate_the_batches_of_queue_head) {
  auto all = known_commands();
  auto* queue = all.find("queue");
  ASSERT_EQ(queue->options.at(0).name, "head");
  EXPECT_EQ(queue->limit, static_cast<std::size_t>(queue->options.at(0).max));
}

} // namespace
} // namespace jindou::actors::inspection
