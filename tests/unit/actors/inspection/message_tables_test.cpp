#include "actors/chat/history/inspection/message_tables.hpp"
#include "tests/unit/actors/inspection/message_story.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace jindou::test {
namespace {

struct message_tables_test : testing::Test, message_story {
  using order = history_range::order;

  /// Returns the values of some facts, each followed by a semicolon.
  static std::string facts(const table& x,
                           const std::vector<std::string>& names) {
    std::string res;
    for (const auto& name : names)
      for (const auto& one : x.facts)
        res += one.name == name ? one.text + ";" : "";
    return res;
  }

  static std::string cells(const table& x, std::size_t column) {
    std::string res;
    for (const auto& row : x.rows)
      res += row.at(column) + ";";
    return res;
  }

  static history with_seqs(const std::vector<message_seq>& seqs) {
    history res;
    res.last_seq = 9;
    res.hidden_to = 2;
    for (auto seq : seqs)
      res.messages.emplace_back().seq = seq;
    return res;
  }

  static table payload_at(std::string_view payload, std::size_t offset) {
    stored_message x;
    x.body.payload = payload;
    table res;
    add_payload(res, x, offset);
    return res;
  }

  table stages_on(node_id node, message_id id) const {
    return stages_table(node, timeline_of(to.look(), channel, id), {});
  }

  channel_key channel{channel_type::group, "g1"};
};

TEST_F(message_tables_test, pages_in_both_directions) {
  auto page
    = [&](const history_range& x, const std::vector<message_seq>& seqs) {
        const auto res = history_table(x, with_seqs(seqs));
        return cells(res, 0) + " " + facts(res, {"next", "previous"});
      };
  EXPECT_EQ(page({channel, 1, 0, 3}, {7, 8, 9}), "9;8; 8;;");
  EXPECT_EQ(page({channel, 1, 4, 3}, {3, 4}), "4;3; ;4;");
  EXPECT_EQ(page({channel, 5, 0, 3, order::oldest}, {5, 6, 7}), "6;5; 5;6;");
  EXPECT_EQ(page({channel, 8, 0, 3, order::oldest}, {8, 9}), "9;8; 8;;");
  EXPECT_EQ(page({channel, 1, 0, 3, order::oldest}, {3, 4, 5}), "4;3; ;4;");
  EXPECT_EQ(page({channel, 1, 2, 3}, {}), " ;2;");
}

TEST_F(message_tables_test, names_the_state_of_each_message) {
  auto read = with_seqs({5, 7, 8});
  read.missing = {6};
  read.messages[1].version = read.messages[2].version = 1;
  read.messages[2].deleted = true;
  EXPECT_EQ(cells(history_table({channel, 1, 0, 9}, read), 6),
            "deleted;edited;corrupt;stored;");
  auto state = [&](message_seq seq) {
    return facts(state_table(channel, seq, with_seqs({})), {"state"});
  };
  EXPECT_EQ(state(2) + state(3) + state(9) + state(10),
            "removed;expired;expired;none;");
}

TEST_F(message_tables_test, encodes_binary_payloads) {
  const std::vector<std::string> names{"encoding", "payload", "next"};
  EXPECT_EQ(facts(payload_at("a\xc3\xa4", 0), names), "utf8;a\xc3\xa4;;");
  EXPECT_EQ(facts(payload_at("a\xc3\xa4", 2), names), "base64;pA==;;");
  EXPECT_EQ(facts(payload_at("a\xff", 0), names), "base64;Yf8=;;");
  EXPECT_EQ(facts(payload_at({"\0", 1}, 0), names), "base64;AA==;;");
  EXPECT_EQ(facts(payload_at("", 0), names), "utf8;;;");
}

TEST_F(message_tables_test, splits_a_large_payload_between_characters) {
  const auto size = payload_part_bytes - 1;
  const auto text = std::string(size, 'x') + "\xc3\xa4";
  EXPECT_EQ(facts(payload_at(text, 0), {"next"}), std::to_string(size) + ";");
  EXPECT_EQ(facts(payload_at(text, size), {"payload", "next"}), "\xc3\xa4;;");
}

TEST_F(message_tables_test, follows_a_message_to_its_last_ack) {
  const std::vector<message_id> ids{2'001};
  accept(1, "n", ids[0]);
  accept(2, "other", 2'002);
  push(ids[0], {{5}, {6}, {7}, {8, traces::push::gone}});
  to.note(trace_event::written, 5);
  to.note(trace_event::written, 6);
  to.note(trace_event::written, 9);
  to.acked(5, ids);
  to.acked(6, std::vector<message_id>{2'002});
  const auto res = stages_on(1, ids[0]);
  EXPECT_EQ(cells(res, 1), "read;user_queue;permission;channel_queue;log;"
                           "apply;push_queue;write;ack;");
  EXPECT_EQ(cells(res, 4), ";;;;;;3;2;1;");
}

TEST_F(message_tables_test, says_what_the_traces_lack) {
  auto merged = [](const std::vector<node_answer>& all) {
    table res;
    add_stages(res, all);
    return cells(res, 0) + " " + facts(res, {"trace", "origin", "silent"});
  };
  push(7, {});
  const node_answer pusher{1, stages_on(1, 7)};
  EXPECT_EQ(cells(pusher.said, 3), ";");
  read(1, "n");
  answer(1, 8);
  const node_answer origin{2, stages_on(2, 8)};
  EXPECT_EQ(merged({pusher, origin}), "2;2;2;1; complete;2;;");
  EXPECT_EQ(
    merged({pusher, {2, ended(actors::inspection::outcome::failed, ""), true}}),
    "1;2; partial;;2;");
  EXPECT_EQ(merged({{1, stages_on(1, 9)},
                    {3, ended(actors::inspection::outcome::usage, "")}}),
            "3; gone;;3;");
}

} // namespace
} // namespace jindou::test
