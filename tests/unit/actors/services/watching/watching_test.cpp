// Tests the timing and the privacy rule of presence, with a simulated clock.

#include "actors/chat/presence/service/presence_model.hpp"
#include "actors/chat/presence/service/watch_inlet.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/rate_limits.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace jindou::actors::watching {
namespace {

using lines = std::vector<std::string>;

constexpr connection_id on_node(node_id node, unsigned number) {
  return connection_id{node} << 54 | number;
}

constexpr online_device web{on_node(1, 1), 1};
constexpr online_device phone{on_node(2, 1), 0};
constexpr connection_id watcher = on_node(1, 9);

std::string command_with(const std::string& entries) {
  return R"({"type":99,"cmd":"watchPresence","param":{"channels":[)" + entries
         + "]}}";
}

std::string entries_for(std::size_t count) {
  std::string res;
  for (std::size_t i = 0; i < count; ++i)
    res += (i == 0 ? R"({"uid":"u)" : R"(,{"uid":"u)") + std::to_string(i)
           + R"(","channel_id":"g","channel_type":2})";
  return res;
}

/// Both clocks begin at 0, so a time in a notice is the second of the test.
class watching_test : public testing::Test {
protected:
  moment now() const {
    return {second * 1'000, second};
  }

  void watch(const lines& uids, connection_id by = watcher) {
    watch_list list;
    for (const auto& uid : uids)
      list[uid] = {{2, "g"}};
    model.watches.replace(by, "ann", list, now().steady_ms);
  }

  void log_out(online_device x) {
    model.sessions.log_out("ben", x.connection, now());
  }

  /// Returns the notices up to a second, as "SECOND UID STATE".
  lines until(std::int64_t end) {
    lines res;
    for (;; ++second) {
      for (const auto& x : model.take_notices(now().steady_ms, 100)) {
        if (!allowed && model.watches.forbid(x))
          res.push_back(std::to_string(second) + " " + x.uid + " ends");
        if (allowed && model.watches.confirm(x, now().steady_ms))
          res.push_back(std::to_string(second) + " " + x.uid
                        + text_of(x.state));
      }
      if (second == end)
        return res;
    }
  }

  static std::string text_of(const user_presence& x) {
    return x.online ? " on " + std::to_string(x.main_device_flag)
                    : " left " + std::to_string(x.offline_s);
  }

  void watch_ben_on(online_device device) {
    model.sessions.log_in("ben", device);
    watch({"ben"});
    ASSERT_EQ(until(20), lines{"0 ben on " + std::to_string(device.flag)});
  }

  void report(std::vector<presence_change> all, bool is_list) {
    model.sessions.apply_update(2, {is_list, is_list, 0, std::move(all)},
                                now());
  }

  presence_model model{online_tracker{{10'000, 30'000}},
                       watch_table{5'000, INT64_MIN}};
  std::int64_t second = 0;
  bool allowed = true;
};

TEST_F(watching_test, announces_offline_after_the_delay_with_the_real_time) {
  watch_ben_on(web);
  log_out(web);
  EXPECT_EQ(until(40), lines{"30 ben left 20"});
  model.sessions.log_in("ben", phone);
  model.sessions.log_in("cem", web);
  EXPECT_EQ(until(99), lines{"40 ben on 0"});
}

TEST_F(watching_test, shows_nothing_of_a_reconnect) {
  watch_ben_on(phone);
  model.sessions.log_in("ben", web);
  log_out(phone);
  EXPECT_EQ(until(29), lines{});
  model.sessions.log_in("ben", {on_node(3, 1), 0});
  log_out(web);
  EXPECT_EQ(until(99), lines{});
  EXPECT_EQ(model.last_seen.offline_s_of("ben"), 0);
}

TEST_F(watching_test, keeps_a_user_online_while_any_device_is) {
  watch_ben_on(phone);
  model.sessions.log_in("ben", web);
  log_out(phone);
  EXPECT_EQ(until(40), lines{"30 ben on 1"});
  model.sessions.log_in("ben", {on_node(1, 2), 2, device_level::master});
  EXPECT_EQ(until(99), lines{"40 ben on 2"});
}

TEST_F(watching_test, waits_longer_for_a_lost_node_and_takes_the_latest_time) {
  watch_ben_on(phone);
  model.sessions.log_in("ben", web);
  model.sessions.lose_node(2, now());
  EXPECT_EQ(until(25), lines{});
  log_out(web);
  report({}, true); // The node has restarted, which does not extend the delay.
  EXPECT_EQ(until(99), lines{"50 ben left 25"});
}

TEST_F(watching_test, keeps_the_sessions_that_a_node_reports_again) {
  watch_ben_on(phone);
  model.sessions.lose_node(2, now());
  EXPECT_EQ(until(49), lines{});
  report({presence_row{"ben", phone}}, true);
  EXPECT_EQ(until(100), lines{});
  report({presence_row{"cem", phone}}, true);
  EXPECT_EQ(until(200), lines{"130 ben left 100"});
}

TEST_F(watching_test, ignores_what_a_node_says_of_the_sessions_of_another) {
  watch_ben_on(web);
  report({presence_gone{"ben", web.connection},
          presence_row{"ben", {on_node(3, 1), 0}}},
         false);
  EXPECT_EQ(until(99), lines{});
}

TEST_F(watching_test, sends_the_newest_state_once_per_interval) {
  watch({"ben"});
  EXPECT_EQ(until(1), lines{"0 ben left 0"});
  model.sessions.log_in("ben", web);
  EXPECT_EQ(until(2), lines{});
  model.sessions.log_in("ben", phone);
  EXPECT_EQ(until(6), lines{"5 ben on 0"});
  watch({"ben", "cem"});
  EXPECT_EQ(until(99), (lines{"6 cem left 0", "10 ben on 0"}));
}

TEST_F(watching_test, keeps_the_interval_after_a_change_during_the_check) {
  watch({"ben"});
  const auto checked = model.take_notices(0, 9).at(0);
  model.sessions.log_in("ben", web);
  model.advance(0);
  EXPECT_TRUE(model.watches.confirm(checked, 0));
  EXPECT_EQ(until(99), lines{"5 ben on 1"});
}

TEST_F(watching_test, sends_nothing_for_a_replaced_list) {
  watch({"ben", "cem"});
  const auto checked = model.take_notices(0, 1).at(0);
  watch({"dan"}, watcher + 1);
  EXPECT_EQ(model.watches.replace(watcher, "ann", {}, 0), 2U);
  EXPECT_FALSE(model.watches.confirm(checked, 0));
  model.watches.retry(checked, 0);
  model.sessions.log_in("ben", web);
  EXPECT_EQ(until(99), lines{"0 dan left 0"});
}

TEST_F(watching_test, checks_a_forbidden_watch_again_at_the_next_change) {
  watch_ben_on(web);
  allowed = false;
  log_out(web);
  EXPECT_EQ(until(40), lines{"30 ben ends"});
  allowed = true;
  model.sessions.log_in("ben", web);
  EXPECT_EQ(until(99), lines{"40 ben on 1"});
}

TEST_F(watching_test, sends_one_last_notice_when_the_right_ends) {
  const chat_change block{chat_change::kind::blocks, {1, "ben"}, "ben"};
  watch_ben_on(web);
  model.recheck(block, now().steady_ms); // It concerns another watcher.
  EXPECT_EQ(until(21), lines{});
  allowed = false;
  model.recheck(block, now().steady_ms);
  EXPECT_EQ(until(40), lines{"25 ben ends"});
  model.recheck(block, now().steady_ms);
  log_out(web);
  EXPECT_EQ(until(60), lines{});
  allowed = true;
  model.recheck(block, now().steady_ms);
  EXPECT_EQ(until(99), lines{"60 ben left 40"});
}

TEST_F(watching_test, ends_only_the_shown_watches_of_a_removed_member) {
  model.sessions.log_in("ann", {watcher, 1});
  watch_ben_on(web);
  allowed = false;
  watch({"cem"}, watcher + 1);
  EXPECT_EQ(until(30), lines{});
  model.recheck({chat_change::kind::removal, {2, "g"}, "ann"}, 30'000);
  EXPECT_EQ(until(99), lines{"30 ben ends"});
}

TEST_F(watching_test, takes_the_time_of_the_last_frame_of_a_silent_client) {
  watch_ben_on(phone);
  presence_update gone{.changes = {presence_gone{"ben", phone.connection, 15}}};
  EXPECT_EQ(decode_presence(encode_presence(gone)), gone);
  model.sessions.apply_update(2, gone, now());
  EXPECT_EQ(until(99), lines{"30 ben left 5"});
}

TEST_F(watching_test, repeats_a_failed_check) {
  watch({"ben"});
  model.watches.retry(model.take_notices(0, 9).at(0), 3'000);
  EXPECT_EQ(until(99), lines{"3 ben left 0"});
}

TEST_F(watching_test, says_offline_only_once_a_restart_has_settled) {
  model.watches = watch_table{5'000, 10'000};
  watch({"ben", "cem"});
  EXPECT_EQ(until(3), lines{});
  model.sessions.log_in("ben", web);
  EXPECT_EQ(until(99), (lines{"3 ben on 1", "10 cem left 0"}));
}

TEST_F(watching_test, limits_the_rate_and_the_weight_of_lists) {
  auto has_room = true;
  const auto inlet = std::make_shared<watch_inlet>(
    [&](const watch_inlet::task& f) {
      if (has_room)
        f(model);
      return has_room;
    },
    [this] { return now(); }, 5);
  const auto send = [&](connection_id from, std::size_t entries) {
    return inlet->watch(from, "ann", command_with(entries_for(entries)));
  };
  inlet->on_own_change({"ann", web, true});
  for (unsigned i = 0; i < rate_limits::connection_watch_lists.burst; ++i)
    ASSERT_EQ(send(web.connection, 2), errc::none);
  EXPECT_EQ(send(web.connection, 1), errc::rate_limited);
  EXPECT_EQ(send(watcher, 4), errc::busy);
  EXPECT_EQ(send(watcher, 3), errc::none);
  EXPECT_EQ(inlet->weight(), 2U) << "the second connection is not logged in";
  inlet->on_own_change({"ann", web, false});
  has_room = false;
  EXPECT_EQ(send(watcher, 1), errc::busy);
  EXPECT_EQ(inlet->weight(), 0U);
  EXPECT_EQ(until(9), lines{});
}

TEST(last_seen_test, writes_once_a_minute_and_only_on_the_leader) {
  last_seen_memory memory;
  const auto write = [&memory](std::int64_t second, bool leads) {
    const auto all
      = memory.due(second * 1'000, [leads](auto) { return leads; });
    for (const auto& x : all)
      memory.written(x, second * 1'000);
    return all.empty() ? 0 : all.front().offline_s;
  };
  memory.note({"ben", 1}, 1'000);
  EXPECT_EQ(write(2, false), 0);
  EXPECT_EQ(write(10, true), 1) << "a new leader";
  memory.note({"ben", 20}, 20'000);
  EXPECT_EQ(write(69, true), 0);
  EXPECT_EQ(memory.offline_s_of("ben"), 20);
  EXPECT_EQ(write(70, true), 20);
  EXPECT_EQ(write(139, true), 0);
  EXPECT_EQ(write(140, true), 0);
  EXPECT_EQ(memory.offline_s_of("ben"), 0) << "it is forgotten";
}

TEST(last_seen_test, combines_the_remembered_and_the_stored_time) {
  const auto shown = [](std::int64_t remembered, std::int64_t stored,
                        std::int64_t erased = 0) {
    return with_stored_time({.offline_s = remembered},
                            {.offline_s = stored, .erased_s = erased}, 100)
      .offline_s;
  };
  EXPECT_EQ(shown(0, 5), 5);
  EXPECT_EQ(shown(7, 5), 7);
  EXPECT_EQ(shown(3, 5), 5);
  EXPECT_EQ(shown(7, 900), 7) << "a wrong clock has stored it";
  EXPECT_EQ(shown(7, 0, 8), 0) << "erased";
  EXPECT_EQ(shown(9, 0, 8), 9) << "a new user with that uid";
  EXPECT_EQ(with_stored_time({true}, {.offline_s = 5}, 100).offline_s, 0);
}

TEST(watch_rule_test, needs_each_condition) {
  using facts = presence_facts;
  const facts good{errc::none, true, true, true};
  EXPECT_TRUE(may_watch(good));
  for (auto fact : {&facts::watcher_may_read, &facts::user_may_read,
                    &facts::has_written, &facts::denied, &facts::hidden}) {
    auto x = good;
    x.*fact = !(x.*fact);
    EXPECT_FALSE(may_watch(x));
  }
  EXPECT_FALSE(may_watch({errc::corrupt, true, true, true}));
}

TEST(watch_command_test, reads_members_in_any_order_and_merges_duplicates) {
  const auto list = parse_watch_command(
    R"({"param":{"x":[{"uid":"no"}],"channels":[)"
    R"({"uid":"b","x":{"uid":"no"},"channel_id":"g","channel_type":2},)"
    R"({"channel_type":1,"channel_id":"b","uid":"b"},)"
    R"({"uid":"b","channel_id":"g","channel_type":2}]},)"
    R"("cmd":"watchPresence","type":99})");
  ASSERT_TRUE(list);
  EXPECT_TRUE(*list == (watch_list{{"b", {{2, "g"}, {1, "b"}}}}));
  EXPECT_EQ(watched_channel({1, "b"}, "a").id, person_channel_id("a", "b"));
  EXPECT_EQ(parse_watch_command(command_with(entries_for(200)))->size(), 200U);
  EXPECT_EQ(weight_of({{std::string(600, 'u'), {{2, "g"}}}}), 3U);
}

TEST(watch_command_test, rejects_malformed_lists_and_passes_other_payloads) {
  const auto error_of = [](const std::string& payload) {
    const auto list = parse_watch_command(payload);
    return list ? errc::none : list.error();
  };
  for (const auto& entries :
       lines{entries_for(201), "1", "[]", "{}", "{",
             entries_for(1) + R"(,{"channel_id":"g","channel_type":2})",
             R"({"uid":"b","channel_id":"g","channel_type":258})",
             R"({"uid":"b","channel_id":"g","channel_type":2.5})",
             R"({"uid":"b\u0000","channel_id":"g","channel_type":2})"})
    EXPECT_EQ(error_of(command_with(entries)), errc::forbidden_payload)
      << entries;
  EXPECT_EQ(error_of(R"({"type":99,"cmd":"watchPresence","channels":[]})"),
            errc::forbidden_payload);
  for (const auto* payload : {"", "[]", R"({"type":99,"cmd":"typing"})",
                              R"({"type":1,"cmd":"watchPresence"})"})
    EXPECT_EQ(error_of(payload), errc::unsupported) << payload;
}

} // namespace
} // namespace jindou::actors::watching
