#include "actors/inspection/port/merged_actor.hpp"
#include "actors/inspection/port/merged_tap.hpp"

#include <gtest/gtest.h>

#include <algorithm>

namespace jindou::actors::inspection {
namespace {

using cell_rows = std::vector<std::vector<std::string>>;

std::string value_named(const table& x, std::string_view name) {
  auto at = std::ranges::find(x.facts, name, &fact::name);
  return at == x.facts.end() ? "missing" : at->text;
}

node_answer silent_node(node_id node) {
  return {node, ended(outcome::failed, "not linked"), true};
}

/// Returns a response to `show user:ben`. An empty `queue` means that the actor
/// is not in memory.
node_answer ben_at(node_id node, const std::string& queue,
                   cell_rows sessions = {}) {
  table x;
  x.facts
    = {{"user", "ben"}, {"state", queue.empty() ? "not in memory" : "idle"}};
  if (!queue.empty())
    x.facts.push_back({"queue", queue});
  x.columns = {{"session"}, {"device"}, {"address"}};
  x.rows = std::move(sessions);
  return {node, x};
}

TEST(merged_actor_test, shows_the_node_where_the_user_is_online) {
  auto x
    = merged_actor({ben_at(1, ""), ben_at(2, "5"),
                    ben_at(3, "0", {{"session:7", "d", "a"}}), silent_node(4)},
                   1);
  EXPECT_EQ(x.end, outcome::ok);
  EXPECT_EQ(value_named(x, "state"), "idle");
  EXPECT_EQ(value_named(x, "node"), "3");
  EXPECT_EQ(value_named(x, "in_memory_on"), "2,3");
  EXPECT_EQ(value_named(x, "silent"), "4");
  EXPECT_EQ(x.rows, (cell_rows{{"3", "session:7", "d", "a"}}));
  EXPECT_EQ(x.notes.back(), "node 4 is silent: not linked");
}

TEST(merged_actor_test, prefers_the_longest_queue_and_then_this_node) {
  auto chosen = [](const std::string& queue) {
    return value_named(
      merged_actor({ben_at(1, queue), ben_at(2, "9"), ben_at(3, "9")}, 2),
      "node");
  };
  EXPECT_EQ(chosen("10"), "1");
  EXPECT_EQ(chosen("9"), "2");
}

TEST(merged_actor_test, keeps_the_rows_of_a_node_that_lacks_a_new_column) {
  const auto old = ben_at(1, "9", {{"session:7", "d", "a"}});
  auto fresh = ben_at(2, "1", {{"session:8", "e", "b", "ann"}});
  fresh.said.columns.push_back({"from"});
  const std::vector<std::string> padded{"1", "session:7", "d", "a", ""};
  const std::vector<std::string> whole{"2", "session:8", "e", "b", "ann"};
  const auto x = merged_actor({old, fresh}, 1);
  EXPECT_EQ(x.columns.back().name, "from");
  EXPECT_EQ(x.rows, (cell_rows{padded, whole}));
  EXPECT_EQ(merged_actor({fresh, old}, 1).rows, (cell_rows{whole, padded}));
}

TEST(merged_actor_test, fails_for_a_wrong_name_and_if_no_node_responds) {
  EXPECT_EQ(merged_actor({silent_node(2)}, 1).end, outcome::failed);
  EXPECT_EQ(
    merged_actor({silent_node(1), {2, ended(outcome::usage, "")}}, 1).end,
    outcome::usage);
}

TEST(merged_actor_test, names_the_node_of_an_actor_that_hold_did_not_find) {
  auto x = with_other_actors(ended(outcome::failed, "not in memory"),
                             {ben_at(1, ""), ben_at(2, "0")}, 1);
  EXPECT_EQ(x.end, outcome::failed);
  ASSERT_EQ(x.notes.size(), 2u);
  EXPECT_EQ(x.notes[0], "node 1: not in memory");
  EXPECT_TRUE(x.notes[1].starts_with("Node 2 has its own actor"));
}

TEST(merged_actor_test, lists_the_kicked_sessions_of_all_nodes) {
  auto x = kicked_sessions({ben_at(1, "0", {{"session:7", "d", "a"}}),
                            silent_node(2),
                            ben_at(3, "0", {{"session:8", "e", "b"}})},
                           "user:ben");
  EXPECT_EQ(x.rows, (cell_rows{{"1", "7", "ben", "d", "a"},
                               {"3", "8", "ben", "e", "b"}}));
  EXPECT_EQ(value_named(x, "silent"), "2");
  EXPECT_EQ(kicked_sessions({ben_at(1, "0")}, "user:ben").end, outcome::failed);
}

merged_tap tap_of(const std::string& line, std::int64_t now_us) {
  const std::vector<option> known{
    {"for", option::type::time, 0, INT64_MAX, ""},
    {"max", option::type::number, 1, 1'000, ""},
    {"after", option::type::number, 0, INT64_MAX, ""},
    {"positions", option::type::text, 1, 100, ""}};
  auto words = *words_of(line);
  return {*read_request(std::span{words}.subspan(1), known), now_us};
}

node_answer events_at(node_id node, const std::vector<std::string>& times,
                      const std::string& position) {
  table x;
  x.columns = {{"at"}, {"event"}, {"channel"}, {"message_id"}, {"about"}};
  for (auto& at : times)
    x.rows.push_back({at, "read", "", "", ""});
  x.next = "tap \"user:ben\" --for 599000ms --max 9 --after " + position;
  return {node, x};
}

TEST(merged_tap_test, sorts_by_time_and_continues_each_node_at_its_position) {
  auto x = tap_of("tap user:ben --max 5", 1'000)
             .merge({events_at(1, {"10"}, "111"), events_at(2, {"9"}, "222")});
  ASSERT_EQ(x.rows.size(), 2u);
  EXPECT_EQ(x.rows[0][0], "2");
  EXPECT_EQ(tap_of(x.next, 2'000).line_for(2),
            "tap \"user:ben\" --for 600s --max 3 --after 222");
}

TEST(merged_tap_test, reports_a_silent_node_once_and_keeps_its_position) {
  auto x = tap_of("tap user:ben --positions 2:222", 1).merge({silent_node(2)});
  EXPECT_EQ(x.rows, (cell_rows{{"2", "", "silent", "", "", "not linked"}}));
  x = tap_of(x.next, 2).merge({silent_node(2)});
  EXPECT_TRUE(x.rows.empty());
  EXPECT_TRUE(tap_of(x.next, 3).line_for(2).ends_with("--after 222"));
}

TEST(merged_tap_test, ends_by_its_count_or_its_time) {
  const std::vector all{events_at(1, {"1", "2"}, "5"),
                        events_at(2, {"3"}, "5")};
  auto x = tap_of("tap user:ben --max 2", 1).merge(all);
  EXPECT_EQ(x.rows.size(), 2u);
  EXPECT_EQ(x.next, "");
  x = tap_of("tap user:ben --for 1s", 1).merge(all);
  EXPECT_NE(tap_of(x.next, 900'000).merge(all).next, "");
  EXPECT_EQ(tap_of(x.next, 1'000'001).merge(all).next, "");
}

TEST(merged_tap_test, passes_on_a_name_with_quotes_unchanged) {
  auto line = tap_of(R"(tap 'user:a" --max 1'"'")", 1).line_for(1);
  EXPECT_EQ(words_of(line)->at(1), R"(user:a" --max 1')");
}

} // namespace
} // namespace jindou::actors::inspection
