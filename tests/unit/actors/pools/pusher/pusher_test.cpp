#include "actors/basics/rate_limits/declared_rate.hpp"
#include "actors/pools/pusher/lost_push.hpp"
#include "actors/pools/pusher/pusher.hpp"
#include "actors/sessions/session_table.hpp"
#include "messages/catalog/command.hpp"
#include "messages/metrics/counter.hpp"
#include "tests/support/actor_fixture.hpp"
#include "tests/support/recording_session.hpp"

using namespace jindou;
using namespace jindou::actors;

using uids = std::vector<std::string>;

class pusher_test : public test::actor_fixture {
protected:
  pusher_test() {
    pusher_options options{
      table, stats, [] { return std::int64_t{7'000}; },
      [this](const quarantine_row& x) { set_aside.push_back(x); }};
    options.revisions = revisions;
    delivered_bytes = options.delivered_bytes;
    worker = sys.spawn(pusher, options);
  }

  ~pusher_test() override {
    self->send_exit(worker, caf::exit_reason::kill);
    settle();
  }

  std::shared_ptr<test::recording_session>
  log_in(std::string uid, device_level level = device_level::slave) {
    auto res = std::make_shared<test::recording_session>(++connections, io);
    session_identity who;
    who.uid = std::move(uid);
    who.level = level;
    who.version = wire::latest_version;
    res->establish(who);
    table->add(res);
    return res;
  }

  /// One stored message of a channel.
  static std::shared_ptr<push_content> content_of(std::uint8_t type,
                                                  std::string_view from) {
    auto res = std::make_shared<push_content>();
    res->channel = {type, "c"};
    res->channel_id = "c";
    command::append_message m;
    m.message_id = 77;
    m.from_uid = from;
    m.channel_id = "c";
    m.channel_type = type;
    m.payload = "hello";
    byte_vector rec;
    EXPECT_EQ(command::encode(m, rec), errc::none);
    shared_bytes bytes{std::move(rec)};
    auto body = *command::decode_append(bytes.span());
    res->items.push_back({{bytes, body, 5, 1'700'000'000'000}, 0});
    return res;
  }

  void push(std::shared_ptr<const push_content> content, uids to) {
    push_batch x{std::move(content),
                 std::make_shared<const uids>(std::move(to)), nullptr, 0};
    self->send(worker,
               std::make_shared<push_delivery>(std::move(x), 1, nullptr));
    settle();
  }

  void begin_round(std::vector<std::shared_ptr<const push_content>> contents,
                   const std::vector<session_ptr>& to) {
    auto all = std::make_shared<std::vector<watcher>>();
    for (const auto& x : to)
      all->push_back({x, x->identity()});
    push_batch x;
    x.round = std::make_shared<watcher_round>(
      watcher_round{.contents = std::move(contents), .watchers = all});
    self->send(worker,
               std::make_shared<push_delivery>(std::move(x), 0, nullptr));
  }

  static std::size_t recvs(const test::recording_session& x) {
    return x.all<wire::recv_frame>().size();
  }

  test::counting_io io;
  connection_id connections = 0;
  std::shared_ptr<session_table> table = std::make_shared<session_table>();
  metrics_ptr stats = std::make_shared<metrics>();
  std::vector<quarantine_row> set_aside;
  std::shared_ptr<recent_revisions> revisions
    = std::make_shared<recent_revisions>();
  std::shared_ptr<rate_table> delivered_bytes;
  pusher_actor worker;
};

TEST_F(pusher_test, reaches_all_sessions_but_the_one_that_sent) {
  auto phone = log_in("a");
  auto web = log_in("a");
  auto peer = log_in("b");
  auto content = content_of(channel_type::group, "a");
  content->items[0].origin = phone->id();
  push(content, {"a", "b"});
  EXPECT_EQ(recvs(*phone), 0u);
  EXPECT_EQ(recvs(*web), 1u);
  EXPECT_EQ(recvs(*peer), 1u);
  EXPECT_TRUE(phone->remembered.empty());
  ASSERT_EQ(web->remembered.size(), 1u) << "until it is acknowledged";
  EXPECT_EQ(web->remembered[0].id, 77u);
  EXPECT_EQ(web->remembered[0].seq, content->items[0].stored.seq);
  EXPECT_EQ(web->remembered[0].channel_id, content->channel.id);
  EXPECT_EQ(web->remembered[0].pushed_at_ms, 7'000);
}

TEST_F(pusher_test, spreads_a_push_evenly_and_lets_later_ones_pass) {
  using std::chrono::milliseconds;
  uids all;
  std::vector<std::shared_ptr<test::recording_session>> online;
  for (int i = 0; i < 59; ++i)
    online.push_back(log_in(all.emplace_back(std::to_string(i))));
  const auto with_recvs = [&](std::size_t n) {
    return std::ranges::count(online, n, [](auto& x) { return recvs(*x); });
  };
  const auto spread = content_of(channel_type::group, "a");
  spread->spread = milliseconds{1'000};
  push(spread, all);
  pass(milliseconds{499});
  EXPECT_EQ(with_recvs(1), 30);
  push(content_of(channel_type::group, "a"), all);
  EXPECT_EQ(with_recvs(0), 0);
  pass(milliseconds{501});
  EXPECT_EQ(with_recvs(2), 59);
}

TEST_F(pusher_test, charges_a_large_message_for_each_connection_that_gets_it) {
  constexpr auto limit = declared_rate<rate_limits::user_delivered_bytes>;
  constexpr auto large = rate_limits::large_payload_bytes;
  const auto online = {log_in("a"), log_in("a"), log_in("b")};
  const auto charged = [&](const char* from, std::size_t size,
                           connection_id origin) {
    const std::string payload(size, 'x');
    auto content = content_of(channel_type::group, from);
    content->items[0].stored.body.payload = payload;
    content->items[0].origin = origin;
    push(content, {"a", "b", "offline"});
    return limit.burst - delivered_bytes->take(limit, from, limit.burst, 7'000);
  };
  EXPECT_EQ(charged("large", large, 99), online.size() * large);
  EXPECT_EQ(charged("small", large - 1, 99), 0U);
  EXPECT_EQ(charged("back end", large, 0), 0U);
}

TEST_F(pusher_test, reaches_all_sessions_with_what_came_over_http) {
  auto phone = log_in("a");
  auto web = log_in("a");
  push(content_of(channel_type::group, "a"), {"a"});
  EXPECT_EQ(recvs(*phone), 1u);
  EXPECT_EQ(recvs(*web), 1u);
}

TEST_F(pusher_test, gives_watchers_a_round_at_once_and_expects_no_ack) {
  const auto watching = log_in("a");
  const auto other_device = log_in("a");
  const auto content = content_of(channel_type::data, "boss");
  begin_round({content, content, content}, {watching});
  settle();
  EXPECT_EQ(recvs(*watching), 3U);
  EXPECT_EQ(watching->appends, 1U);
  EXPECT_TRUE(watching->remembered.empty());
  EXPECT_EQ(recvs(*other_device), 0U);
  EXPECT_EQ(stats->value(counter::pushes_delivered), 3U);
  EXPECT_EQ(stats->value(counter::pushes_parked), 0U);
}

TEST_F(pusher_test, serves_another_chat_before_the_end_of_a_large_round) {
  std::vector<session_ptr> all;
  while (all.size() < 1'000)
    all.push_back(log_in("viewer"));
  const auto member = log_in("member");
  const auto content = content_of(channel_type::group, "boss");
  begin_round({content}, all);
  std::optional<std::uint64_t> delivered;
  const auto note = [&](push_batch&, errc) {
    delivered = stats->value(counter::pushes_delivered);
  };
  self->send(worker, std::make_shared<push_delivery>(
                       push_batch{content, std::make_shared<uids>(1, "member"),
                                  nullptr, 0},
                       1, note));
  settle();
  EXPECT_EQ(delivered, 1U);
  EXPECT_EQ(stats->value(counter::pushes_delivered), 1'001U);
  EXPECT_EQ(io.wakes, 2U);
}

TEST_F(pusher_test, parks_for_whoever_has_no_master_on_line) {
  log_in("slave");
  log_in("master", device_level::master);
  push(content_of(channel_type::group, "a"), {"master"});
  EXPECT_EQ(stats->value(counter::pushes_parked), 0u);
  push(content_of(channel_type::group, "a"), {"slave"});
  EXPECT_EQ(stats->value(counter::pushes_parked), 1u) << "and delivers";
  EXPECT_EQ(stats->value(counter::pushes_delivered), 2u);
  push(content_of(channel_type::group, "a"), {"nobody", "____system"});
  EXPECT_EQ(stats->value(counter::pushes_parked), 2u)
    << "the system account is no receiver";
  push(content_of(channel_type::group, "slave"), {"slave"});
  EXPECT_EQ(stats->value(counter::pushes_parked), 2u)
    << "nobody is to be told of what he sent";
  push(content_of(channel_type::agent, "a"), {"slave", "nobody"});
  EXPECT_EQ(stats->value(counter::pushes_parked), 2u)
    << "agents have no device in a pocket";
}

TEST_F(pusher_test, counts_what_a_full_or_closed_session_loses) {
  auto full = log_in("a");
  auto closed = log_in("b");
  full->answer = session::pushed::full;
  closed->answer = session::pushed::closed;
  push(content_of(channel_type::group, "x"), {"a", "b"});
  EXPECT_EQ(stats->value(counter::pushes_dropped), 2u);
  EXPECT_EQ(stats->value(counter::pushes_delivered), 0u);
}

TEST_F(pusher_test, wakes_each_io_thread_once_per_batch) {
  for (int i = 0; i < 5; ++i)
    log_in("a");
  push(content_of(channel_type::group, "x"), {"a"});
  EXPECT_EQ(io.wakes, 1u);
  EXPECT_EQ(io.woken, 5u);
}

TEST_F(pusher_test, gives_a_session_that_fails_a_second_chance) {
  auto one = log_in("a");
  auto two = log_in("b");
  one->failures = 1;
  push(content_of(channel_type::group, "x"), {"a", "b"});
  EXPECT_EQ(recvs(*one), 1u);
  EXPECT_EQ(recvs(*two), 1u);
  EXPECT_EQ(stats->value(counter::events_retried), 1u);
  EXPECT_EQ(stats->value(counter::pushes_dropped), 0u);
  EXPECT_TRUE(set_aside.empty());
}

TEST_F(pusher_test, goes_on_behind_a_session_that_fails_twice) {
  auto bad = log_in("a");
  auto good = log_in("a");
  auto other = log_in("b");
  bad->failures = 2;
  auto content = content_of(channel_type::group, "x");
  push(content, {"a", "b"});
  EXPECT_EQ(bad->closes.size(), 1u);
  EXPECT_TRUE(good->closes.empty());
  EXPECT_EQ(stats->value(counter::deliveries_lost), 1u);
  EXPECT_EQ(recvs(*bad), 0u);
  EXPECT_EQ(recvs(*good), 1u);
  EXPECT_EQ(recvs(*other), 1u);
  EXPECT_EQ(stats->value(counter::events_quarantined), 1u);
  EXPECT_EQ(stats->value(counter::pushes_delivered), 2u);
  EXPECT_EQ(stats->value(counter::pushes_dropped), 1u);
  ASSERT_EQ(set_aside.size(), 1u);
  EXPECT_EQ(set_aside[0].actor, "pusher for user a");
  EXPECT_EQ(set_aside[0].reason, "no room");
  auto record = content->items[0].stored.record.span();
  EXPECT_EQ(set_aside[0].body, byte_vector(record.begin(), record.end()));
}

TEST_F(pusher_test, gives_message_updates_only_to_sessions_that_opted_in) {
  auto asked = log_in("a");
  auto other = log_in("a");
  asked->opted_in = true;
  auto content = std::make_shared<push_content>();
  content->event = std::make_shared<pushed_event>(
    pushed_event{{}, "message_deleted", 0, "{1}\n{2}", true});
  push(content, {"a"});
  auto events = asked->all<wire::event_frame>();
  ASSERT_EQ(events.size(), 2U);
  EXPECT_EQ(events[0].data, "{1}");
  EXPECT_EQ(events[1].data, "{2}");
  EXPECT_TRUE(other->written.empty());
  close_for_sync(*table, {content, std::make_shared<uids>(uids{"a"}), nullptr});
  EXPECT_EQ(asked->closes.size(), 1U);
  EXPECT_TRUE(other->closes.empty());
}

TEST_F(pusher_test, keeps_no_message_update_while_it_is_idle) {
  auto content = std::make_shared<push_content>();
  content->event = std::make_shared<pushed_event>(
    pushed_event{{}, "message_deleted", 0, "{}", true});
  const std::weak_ptr<const pushed_event> event = content->event;
  push(std::move(content), {"a"});
  EXPECT_TRUE(event.expired()) << "it holds credit of the applier";
}

TEST_F(pusher_test, does_not_push_a_payload_that_changed_while_it_waited) {
  auto to = log_in("b");
  auto content = content_of(channel_type::group, "a");
  auto edited = content->items[0].stored.body;
  edited.payload = "edited";
  byte_vector record;
  ASSERT_EQ(command::encode(edited, record), errc::none);
  revisions->note(77, shared_bytes{std::move(record)}, 7'000);
  push(content, {"b"});
  revisions->note(77, {}, 7'000);
  push(content, {"b"});
  ASSERT_EQ(recvs(*to), 1U);
  EXPECT_EQ(to->all<wire::recv_frame>()[0].payload, "edited");
  EXPECT_EQ(to->all<wire::recv_frame>()[0].message_seq, 5U);
}

TEST_F(pusher_test, forgets_a_change_by_age_and_by_number) {
  auto content = content_of(channel_type::group, "a");
  revisions->note(77, {}, 0);
  revisions->note(77, {}, 1);
  EXPECT_NE(revisions->current(content, recent_revisions::keep_ms), content);
  EXPECT_EQ(revisions->current(content, recent_revisions::keep_ms + 1),
            content);
  for (message_id id = 77; id <= 77 + recent_revisions::changes_max; ++id)
    revisions->note(id, {}, 0);
  EXPECT_EQ(revisions->current(content, 0), content);
}
