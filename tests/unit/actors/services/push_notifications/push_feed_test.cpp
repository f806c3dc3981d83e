#include "actors/services/push_notifications/push_feed.hpp"
#include "messages/tables/feature_rows.hpp"
#include "messages/wire/frame.hpp"
#include "tests/unit/actors/services/push_notifications/push_samples.hpp"
#include "tests/unit/actors/webhooks/feed_world.hpp"

#include <deque>

namespace jindou::actors::device_push {

namespace {

using namespace std::chrono_literals;

/// Only `ben` has a device. Its provider is the webhook.
class push_feed_test : public webhooks::feed_world {
protected:
  push_feed_test() {
    response = 200;
    start();
  }

  void start() {
    push_services of{{[this](auto) { return connected; }, {}}, services};
    of.is_on.back() = true;
    of.stats = stats;
    of.parallel_reads = parallel_reads;
    auto x = std::make_unique<push_feed>(of, logs_now(webhooks::hook::push));
    react = [to = x.get()](const auto& one) { to->on_reaction(one); };
    changes = of.changes;
    restart(std::move(x));
  }

  logged_message& say(channel_key to = {channel_type::person, "ann@ben"}) {
    auto& res = store(1, "", std::move(to));
    res.stored.body.flags = command::append_flags::red_dot;
    res.stored.body.payload = R"({"type":1,"content":"hi"})";
    return res;
  }

  logged_message& begin_stream() {
    auto& res = say({channel_type::person, "bot@ben"});
    res.stored.body.from_uid = "bot";
    res.stored.body.setting = wire::setting::stream;
    res.stored.body.client_msg_no = "answer";
    return res;
  }

  /// Stops the feed in the orderly way, and starts another.
  void stop_and_start() {
    stopping = true;
    pass(0);
    ASSERT_TRUE(tested->drained());
    start();
  }

  record::log_index position() {
    return std::stoull(logs[1].values.at("device-push"));
  }

  /// The fake back end uses this status for the member `badge`.
  unsigned& response = status_of_bad;
  bool connected = false;
  errc store_error = errc::none;
  std::shared_ptr<push_stats> stats = std::make_shared<push_stats>();
  std::function<void(command::reaction_put)> react;
  std::shared_ptr<change_inbox> changes;
  std::vector<stream_state> streams;
  /// The chat that ben has not read, if its id is set.
  channel_key unread;
  bool wants_updates = false;
  /// When ben has marked all messages as read, or 0.
  std::int64_t marked_ms = 0;
  std::size_t queries = 0;
  std::size_t parallel_reads = 1;
  /// If its id is set, ben has muted all other chats.
  channel_key only_unmuted;
  /// The value of `queries` at each query for facts, and its questions.
  std::vector<std::pair<std::size_t, std::size_t>> fact_queries;

private:
  void answer(const fetch_each<fetch_rows>& x) const {
    using keyed::push_options_row;
    using keyed::push_registration_row;
    const push_registration_row row{.uid = "ben",
                                    .id = "1",
                                    .provider = push_provider::webhook,
                                    .fallback = "New",
                                    .registered
                                    = static_cast<std::uint64_t>(now)};
    const push_options_row options{"ben", "1", {wants_updates}};
    const auto own = keyed::rows_with<push_registration_row>(row.uid);
    std::vector<std::vector<keyed::row_values>> res;
    res.reserve(x.queries.size());
    for (const auto& one : x.queries)
      res.emplace_back(one.range.start == own.start ? 1 : 0,
                       one.range.of == own.of ? keyed::values_of(row)
                                              : keyed::values_of(options));
    x.answer->answer(std::move(res));
  }

  void answer(const fetch_push_facts& x) {
    fact_queries.emplace_back(queries, x.questions.size());
    std::vector<push_facts> res;
    for (const auto& question : x.questions) {
      res.push_back({.error = store_error, .may_read = true});
      res.back().marked_ms = marked_ms;
      res.back().muted
        = !only_unmuted.id.empty() && question.channel != only_unmuted;
      res.back().read_to = marked_ms != 0 ? 1'000 : 0;
      res.back().counts = question.channel == unread;
      for (const auto& one : question.items)
        res.back().items.push_back({false, one.is_reaction ? "+" : ""});
    }
    x.answer->answer(std::move(res));
  }

  void ask_applier(look_up_ptr query) override {
    const auto* x = &query->what;
    queries += std::holds_alternative<log_page_request>(*x) ? 0 : 1;
    if (const auto* rows = std::get_if<fetch_each<fetch_rows>>(x))
      answer(*rows);
    else if (const auto* facts = std::get_if<fetch_push_facts>(x))
      answer(*facts);
    else if (const auto* ids = std::get_if<fetch_each<fetch_push_owner>>(x))
      ids->answer->answer(
        std::vector(ids->queries.size(), keyed::push_owner_row{"1", "ben"}));
    else if (const auto* group = std::get_if<fetch_member_facts>(x))
      group->answer->answer(member_facts{.member_count = 2});
    else if (const auto* chats = std::get_if<fetch_badge_page>(x))
      chats->answer->answer(badge_page{{{1, !unread.id.empty(), unread}}});
    else if (const auto* events = std::get_if<fetch_streams>(x))
      events->answer->answer(std::vector(1, streams));
    else
      feed_world::ask_applier(std::move(query));
  }
};

TEST_F(push_feed_test, keeps_the_position_until_the_provider_has_responded) {
  response = hang;
  const auto index = say().index;
  pass(3'000);
  EXPECT_LT(position(), index);
  response = 500;
  start();
  pass(3'000);
  EXPECT_EQ(requests, 2U);
  EXPECT_GE(position(), index) << "a retry does not hold the position";
  response = 200;
  pass(10'000);
  EXPECT_EQ(taken.size(), 1U);
  EXPECT_EQ(reads_while_idle(), 0U);
  EXPECT_EQ(stats->waiting_bytes, 0U);
}

TEST_F(push_feed_test, sends_the_small_queries_of_a_large_check_together) {
  parallel_reads = 4;
  start();
  only_unmuted = {channel_type::person, "a110@ben"};
  std::deque<std::string> senders;
  for (int i = 0; i < 120; ++i) {
    const auto& from = senders.emplace_back("a" + std::to_string(i));
    say({channel_type::person, from + "@ben"}).stored.body.from_uid = from;
  }
  pass(3'000);
  ASSERT_EQ(fact_queries.size(), 3U);
  const auto first = fact_queries.front().first;
  const decltype(fact_queries) expected{
    {first, 50}, {first + 1, 50}, {first + 2, 20}};
  EXPECT_EQ(fact_queries, expected);
  EXPECT_EQ(taken.size(), 1U);
}

TEST_F(push_feed_test, leaves_waiting_messages_to_the_next_leader) {
  connected = true;
  say();
  pass(4'900);
  logs[1].led = false;
  pass(5'000);
  EXPECT_EQ(requests, 0U);
  logs[1].led = true;
  pass(1'000);
  EXPECT_EQ(requests, 1U);
}

TEST_F(push_feed_test, holds_no_position_for_a_throttled_device) {
  response = 429;
  say();
  pass(1'000);
  const auto index = say({channel_type::person, "ben@ann"}).index;
  pass(3'000);
  EXPECT_GE(position(), index);
  response = 200;
  pass(80'000);
  EXPECT_EQ(taken.size(), 2U);
}

TEST_F(push_feed_test, sends_waiting_pushes_at_a_stop_and_repeats_none) {
  connected = true;
  say();
  pass(200);
  stop_and_start();
  EXPECT_EQ(taken.size(), 1U);
  pass(20'000);
  EXPECT_EQ(taken.size(), 1U);
}

TEST_F(push_feed_test, pushes_a_direct_message_while_groups_hang) {
  response = hang;
  const auto before = store(1, "").index;
  for (int i = 0; i < 99; ++i) {
    subscribers[std::to_string(i)] = {"ann", "ben"};
    say({channel_type::group, std::to_string(i)});
  }
  pass(31'000);
  EXPECT_GE(stats->late_ms.back(), 30'000);
  EXPECT_EQ(stats->check_late_ms, 0);
  response = 200;
  say();
  pass(2'000);
  EXPECT_EQ(taken.size(), 1U);
  EXPECT_LE(position(), before) << "the waiting pushes hold the position";
}

TEST_F(push_feed_test, starts_no_push_late_in_a_stop) {
  response = hang;
  for (int i = 0; i < 99; ++i)
    say({channel_type::person, "ben@" + std::to_string(i)});
  pass(200);
  stopping = true;
  pass(3'100);
  const auto started = requests;
  for (const auto& done : std::exchange(hanging, {}))
    done({200});
  pass(0);
  EXPECT_LT(started, 99U);
  EXPECT_EQ(requests, started);
  EXPECT_TRUE(tested->drained());
}

TEST_F(push_feed_test, leaves_a_push_to_the_next_start_if_its_check_fails) {
  store_error = errc::unavailable;
  say();
  pass(200);
  stop_and_start();
  store_error = errc::none;
  pass(2'000);
  EXPECT_EQ(taken.size(), 1U);
}

TEST_F(push_feed_test, rings_a_stream_once_across_restarts_and_no_other_again) {
  test::edit(services.config)->push.preview_on = true;
  const auto channel = begin_stream().channel;
  say();
  pass(3'000);
  start();
  pass(3'000);
  stop_and_start();
  pass(3'000);
  ASSERT_EQ(taken.size(), 1U);
  streams = test::one_stream(stream_status::closed, "At nine");
  changes->add(channel, "");
  pass(3'000);
  start();
  pass(90'000);
  ASSERT_EQ(taken.size(), 2U);
  EXPECT_EQ(taken[1]["body"], "At nine");
  EXPECT_EQ(logs[1].values.at("device-push").find('+'), std::string::npos);
}

TEST_F(push_feed_test, rings_a_stream_on_a_locked_phone_that_looks_connected) {
  connected = true;
  for (const auto has_seen_end : {true, false}) {
    streams.clear();
    const auto channel = begin_stream().channel;
    marked_ms = now;
    pass(8'000);
    streams = test::one_stream(stream_status::closed, "At nine");
    changes->add(channel, "");
    marked_ms = has_seen_end ? now : marked_ms;
    pass(20'000);
    EXPECT_EQ(requests, has_seen_end ? 0U : 1U);
  }
}

TEST_F(push_feed_test, counts_no_reply_between_two_users_as_a_mention) {
  say().stored.body.payload = R"({"type":1,"reply":{"from_uid":"ben"}})";
  pass(1'000);
  ASSERT_EQ(taken.size(), 1U);
  EXPECT_FALSE(taken[0]["data"].contains("mention"));
}

TEST_F(push_feed_test, rings_a_silent_stream_after_a_minute) {
  begin_stream();
  pass(59'000);
  EXPECT_EQ(requests, 0U);
  pass(2'000);
  EXPECT_EQ(requests, 1U);
}

TEST_F(push_feed_test, lowers_the_badge_after_a_throttle_and_writes_nothing) {
  wants_updates = true;
  const auto chat = unread = say().channel;
  pass(20'000);
  const auto entries = logs[1].entries.size();
  unread = {};
  response = 429;
  changes->add(chat, "ben");
  pass(30'000);
  EXPECT_EQ(requests, 2U);
  response = 200;
  pass(60'000);
  ASSERT_EQ(taken.size(), 2U);
  EXPECT_EQ(taken[0]["badge"], 1);
  EXPECT_EQ(taken[1]["badge"], 0);
  EXPECT_EQ(logs[1].entries.size(), entries);
}

TEST_F(push_feed_test, lets_no_badge_replace_the_alert_of_an_unread_chat) {
  wants_updates = true;
  for (const auto* still_unread : {"ben@cem", ""}) {
    const auto chat = unread = say().channel;
    pass(20'000);
    unread = {channel_type::person, still_unread};
    changes->add(chat, "ben");
    pass(20'000);
  }
  ASSERT_EQ(taken.size(), 4U);
  for (std::size_t i = 0; i < taken.size(); ++i)
    EXPECT_EQ(taken[i].contains("transient"), i == 1) << i;
}

TEST_F(push_feed_test, makes_no_query_for_a_mark_that_changes_no_badge) {
  wants_updates = true;
  const auto chat = say().channel;
  pass(20'000);
  queries = 0;
  for (const auto* uid : {"ann", "ben"})
    changes->add(chat, uid);
  pass(20'000);
  EXPECT_EQ(queries, 0U);
}

TEST_F(push_feed_test, gives_up_an_update_that_always_fails) {
  wants_updates = true;
  const auto chat = unread = say().channel;
  pass(1'000);
  unread = {};
  response = 500;
  changes->add(chat, "ben");
  pass(14'400'000);
  EXPECT_EQ(requests, 2U + shown_pushes::retries_max);
}

TEST(parked_entries_test, leave_the_position_readable_for_earlier_releases) {
  using webhooks::log_progress;
  const auto text = log_progress{.passed = 9, .parked = {3, 7}}.encode();
  EXPECT_EQ(text, "9@0+3+7");
  EXPECT_EQ(log_progress::decode(text, 9).encode(), text);
  EXPECT_EQ(log_progress::decode("9@0+0+3+10+x+4", 9).encode(), "9@0+3");
}

TEST_F(push_feed_test, ends_the_retries_after_an_hour) {
  response = 500;
  say();
  pass(7'200'000);
  EXPECT_LE(requests, 9U);
  EXPECT_EQ(stats->count(skip_cause::too_old), 1U);
}

TEST_F(push_feed_test, pushes_an_older_message_if_the_newest_is_gone) {
  connected = true;
  const auto older = say().stored.seq;
  auto& newer = say();
  pass(100);
  remove({&newer});
  pass(7'000);
  ASSERT_EQ(taken.size(), 1U);
  EXPECT_EQ(taken[0]["data"]["message_seq"], std::to_string(older));
}

TEST_F(push_feed_test, sends_nothing_while_the_store_cannot_be_read) {
  store_error = errc::unavailable;
  say();
  pass(30'000);
  EXPECT_EQ(requests, 0U);
  store_error = errc::none;
  pass(1'000);
  EXPECT_EQ(requests, 1U);
}

TEST_F(push_feed_test, applies_reloaded_times_and_previews) {
  test::edit(services.config)->push.delay = 1s;
  test::edit(services.config)->push.interval = 2s;
  connected = true;
  say();
  pass(1'100);
  test::edit(services.config)->push.preview_on = true;
  say();
  pass(1'500);
  ASSERT_EQ(taken.size(), 1U);
  pass(600);
  ASSERT_EQ(taken.size(), 2U);
  EXPECT_EQ(taken[0]["body"], "New");
  EXPECT_EQ(taken[1]["body"], "hi");
}

TEST_F(push_feed_test, applies_reloaded_limit_of_members) {
  subscribers["team"] = {"ann", "ben"};
  for (const std::size_t most : {1, 2}) {
    test::edit(services.config)->push.members_max = most;
    say({channel_type::group, "team"});
    pass(200);
    EXPECT_EQ(requests, most - 1);
  }
}

TEST_F(push_feed_test, applies_reloaded_switch_for_reactions) {
  auto& own = say();
  own.stored.body.from_uid = "ben";
  for (const auto is_on : {false, true}) {
    test::edit(services.config)->push.reactions_on = is_on;
    react({own.channel, own.stored.seq, 0, "ann", "+"});
    pass(200);
    EXPECT_EQ(requests, is_on ? 1U : 0U);
  }
}

} // namespace

} // namespace jindou::actors::device_push
