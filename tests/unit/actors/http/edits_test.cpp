// Tests the pure parts of editing and deleting, and what their endpoints do
// before they read a message.

#include "actors/chat/history/api/edits/deletion_list.hpp"
#include "actors/chat/history/api/edits/edit_requests.hpp"
#include "actors/chat/history/api/edits/update_feed.hpp"
#include "messages/basics/channel_id.hpp"
#include "tests/unit/actors/http/fake_node.hpp"
#include "tests/unit/actors/http/http_fixture.hpp"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <string>
#include <string_view>
#include <vector>

using namespace jindou;
using namespace jindou::actors::http;
using namespace jindou::actors::http::test;

namespace {

std::string edit_body(const nlohmann::json& changes = {}) {
  nlohmann::json res{{"login_uid", "ann"},      {"channel_id", "ben"},
                     {"channel_type", 1},       {"message_id", "7"},
                     {"expected_version", "0"}, {"expected_content_epoch", "0"},
                     {"request_id", "r"},       {"payload", "aGk="}};
  if (!changes.is_null())
    res.update(changes);
  return res.dump();
}

stored_message numbered_message(message_seq seq, std::string_view from_uid,
                                std::string_view client_msg_no) {
  command::append_message body;
  body.message_id = 1'000 + seq;
  body.chan_no = 1;
  body.from_uid = from_uid;
  body.client_msg_no = client_msg_no;
  body.payload = "hi";
  byte_vector record;
  EXPECT_EQ(command::encode(body, record), errc::none);
  stored_message res;
  res.record = shared_bytes{std::move(record)};
  res.body = *command::decode_append(res.record.span());
  res.seq = seq;
  return res;
}

feed_request feed_from(const feed_cursor& cursor) {
  return {{channel_type::group, "g"}, "g", "ann", cursor, 100, false};
}

revision_page empty_feed_page(change_number passed, change_number latest) {
  return {{}, passed, latest, 0};
}

class edit_endpoints_test : public http_fixture {
protected:
  edit_endpoints_test() {
    node.serve(options);
  }

  ~edit_endpoints_test() override {
    // Stop the listener before the fake node that it calls is destroyed.
    listener.reset();
  }

  response read_history() {
    return post("/channel/messagesync",
                R"({"login_uid":"a","channel_id":"g","channel_type":2})");
  }

  fake_node node;
};

} // namespace

TEST(edit_requests_test, reads_decimals_of_64_bits) {
  auto x = parse_body(parse_edit,
                      edit_body({{"expected_version", "18446744073709551615"},
                                 {"expected_content_epoch", "10"}}));
  ASSERT_TRUE(x);
  EXPECT_EQ(x->channel.id, person_channel_id("ben", "ann"));
  EXPECT_EQ(x->id, 7U);
  EXPECT_EQ(x->expected_version, UINT64_MAX);
  EXPECT_EQ(x->expected_epoch, 10U);
  EXPECT_EQ(x->payload, "hi");
}

TEST(edit_requests_test, rejects_what_is_no_decimal) {
  for (const auto* name :
       {"message_id", "expected_version", "expected_content_epoch"})
    for (const auto& value : nlohmann::json::parse(
           R"([1,null,"","01","-1","+1","1 ","1.0","18446744073709551616"])"))
      EXPECT_FALSE(parse_body(parse_edit, edit_body({{name, value}})))
        << name << ' ' << value.dump();
}

TEST(edit_requests_test, rejects_missing_and_long_fields) {
  for (const auto* name : {"login_uid", "channel_id", "request_id", "payload"})
    EXPECT_FALSE(parse_body(parse_edit, edit_body({{name, ""}}))) << name;
  const std::string longest(128, 'r');
  EXPECT_TRUE(parse_body(parse_edit, edit_body({{"request_id", longest}})));
  EXPECT_FALSE(
    parse_body(parse_edit, edit_body({{"request_id", longest + 'r'}})));
  EXPECT_FALSE(parse_body(parse_delete, edit_body()));
  EXPECT_FALSE(parse_body(parse_feed, edit_body({{"limit", 201}})));
}

TEST(edit_requests_test, lets_the_sdk_retry_every_failure_of_the_node) {
  for (auto e : {errc::unknown, errc::unavailable, errc::busy, errc::lost,
                 errc::not_leader, errc::stopping})
    EXPECT_EQ(message_error_of(e).status, 503U) << to_string(e);
  EXPECT_EQ(message_error_of(errc::too_large).status, 429U);
}

TEST(deletion_list_test, splits_messages_into_commands_and_reads_the_results) {
  const delete_request request;
  deletion_list all{request};
  for (message_seq seq = 40; seq > 0; --seq)
    all.add(numbered_message(seq, "ann", ""));
  all.add(numbered_message(1, "ann", ""));
  auto commands = all.commands();
  ASSERT_EQ(commands.size(), 2U);
  EXPECT_EQ(commands[1].messages.size(), 8U);
  std::vector<command::applied> results(2);
  results[0].changed = 1U | 1U << 31;
  results[1].changed = 2;
  std::vector<message_seq> seqs;
  for (const auto& x : deleted_by(commands, results))
    seqs.push_back(x.seq);
  EXPECT_EQ(seqs, (std::vector<message_seq>{1, 32, 34}));
}

TEST(deletion_list_test, limits_the_messages_that_one_number_finds) {
  delete_request request;
  request.wanted.client_msg_nos = {"n"};
  deletion_list all{request};
  all.add_if_numbered(numbered_message(5'000, "ben", "same hash"));
  for (message_seq seq = 1; seq <= deletions_max; ++seq)
    all.add_if_numbered(numbered_message(seq, "ann", "n"));
  EXPECT_EQ(all.objection(), "");
  all.add_if_numbered(numbered_message(deletions_max + 1, "ann", "n"));
  EXPECT_NE(all.objection(), "");
}

TEST(update_feed_test, rejects_a_malformed_cursor) {
  auto text = feed_cursor{1, 2, 3, 4, UINT64_MAX}.text();
  EXPECT_EQ(feed_cursor::parse(text)->text(), text);
  EXPECT_FALSE(feed_cursor::parse(text + '0'));
  EXPECT_FALSE(feed_cursor::parse(text.substr(1)));
  for (auto c : {'g', '-', ' '})
    EXPECT_FALSE(feed_cursor::parse(c + text.substr(1))) << c;
}

TEST(update_feed_test, resets_a_cursor_that_cannot_be_continued) {
  const feed_cursor now{1, 2, 3, 4};
  auto resets = [&now](const feed_cursor& from) {
    auto got = nlohmann::json::parse(
      feed_json(feed_from(from), now, empty_feed_page(50, 50), {}));
    EXPECT_EQ(got["next_update_cursor"], (feed_cursor{1, 2, 3, 4, 50}.text()));
    return got["reset_required"].get<bool>();
  };
  EXPECT_FALSE(resets({1, 2, 3, 4, 50}));
  EXPECT_TRUE(resets({1, 2, 3, 4, 51}));
  EXPECT_TRUE(resets({1, 9, 3, 4, 50}));
  EXPECT_TRUE(resets({1, 2, 9, 4, 50}));
  EXPECT_TRUE(resets({1, 2, 3, 9, 50}));
}

TEST(update_feed_test, leaves_out_a_message_whose_lifetime_has_ended) {
  auto x = numbered_message(1, "ann", "");
  x.time = 5'000;
  x.body.expire = 2;
  auto page = empty_feed_page(1, 2);
  page.changes.push_back({1, {}, x});
  auto at = [&page](std::uint64_t now) {
    return nlohmann::json::parse(
      feed_json(feed_from({}), {}, page, {now, true}));
  };
  EXPECT_EQ(at(6'999)["updates"].size(), 1U);
  EXPECT_EQ(at(7'000)["updates"].size(), 0U);
  EXPECT_EQ(at(7'000)["more"], true);
}

TEST(update_feed_test, lists_no_tombstone_of_a_purged_message) {
  auto page = empty_feed_page(2, 2);
  page.hidden_to = 1;
  for (const message_seq seq : {1U, 2U}) {
    page.changes.push_back({seq, {}, numbered_message(seq, "ann", "")});
    page.changes.back().message.deleted = true;
  }
  auto request = feed_from({});
  request.with_deleted = true;
  auto got = nlohmann::json::parse(feed_json(request, {}, page, {}));
  ASSERT_EQ(got["deletions"].size(), 1U);
  EXPECT_EQ(got["deletions"][0]["message_seq"], "2");
}

TEST(update_feed_test, finds_the_name_directly_before_another) {
  EXPECT_LT(actors::name_before("ben"), "ben");
  EXPECT_GT(actors::name_before("ben"), "bem" + std::string(2'046, '\xff'));
  EXPECT_LT(actors::name_before("b\x80"), "b\x80");
  EXPECT_EQ(actors::name_before("b\x01"), "b");
}

TEST_F(edit_endpoints_test, reads_the_epoch_once_and_exposes_it_to_browsers) {
  node.control["content_epoch"] = "17";
  EXPECT_NE(read_history().head.find(
              "X-WK-Content-Epoch: 17\r\n"
              "Access-Control-Expose-Headers: X-WK-Content-Epoch\r\n"),
            std::string::npos);
  node.control.clear();
  EXPECT_NE(read_history().head.find("Epoch: 17"), std::string::npos);
}

TEST_F(edit_endpoints_test, serves_history_but_no_edit_without_the_epoch) {
  node.intercept = [](look_up& query) {
    const auto* x = std::get_if<fetch_control>(&query.what);
    if (x != nullptr)
      x->answer->answer(errc::corrupt);
    return x != nullptr;
  };
  auto got = read_history();
  EXPECT_EQ(got.status, 200U);
  EXPECT_EQ(got.head.find("Epoch"), std::string::npos);
  EXPECT_EQ(post("/message/update", edit_body()).status, 503U);
}
