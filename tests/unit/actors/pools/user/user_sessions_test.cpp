// Several sessions of one uid: who ends whom, and what is pushed again.

#include "messages/catalog/look_up.hpp"
#include "messages/metrics/counter.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/unit/actors/pools/user/user_fixture.hpp"

#include <stdexcept>

using namespace jindou;
using namespace jindou::actors;

namespace {

step fail(login&) {
  throw std::runtime_error{"out of luck"};
}

} // namespace

class user_sessions_test : public test::user_fixture {
protected:
  /// A connection that logs in at another device flag.
  std::shared_ptr<test::recording_session> log_in_at(std::uint8_t flag,
                                                     std::string_view device) {
    auto res = connection();
    wire::connect_frame f;
    f.version = 5;
    f.device_flag = flag;
    f.uid = "u";
    f.token = "t";
    f.device_id = device;
    f.client_key = client.public_key;
    deliver("u", res, {connect_request{f, false}});
    settle();
    return res;
  }

  std::size_t sessions_of_u() {
    std::vector<session_ptr> res;
    services->sessions->append_sessions("u", res);
    return res.size();
  }

  void remind() {
    users->for_each(
      [&](auto&, auto& r) { self->send(r.handle, atom::tick::value); });
    settle();
  }
};

TEST_F(user_sessions_test, slaves_of_other_devices_live_side_by_side) {
  know("u", "t");
  auto one = log_in("u", "t", "d1");
  auto two = log_in("u", "t", "d2");
  EXPECT_TRUE(one->closes.empty());
  EXPECT_TRUE(two->closes.empty());
  EXPECT_EQ(sessions_of_u(), 2u);
}

TEST_F(user_sessions_test, the_same_device_takes_the_place_of_its_old_session) {
  for (auto level : {device_level::slave, device_level::master}) {
    know("u", "t", level);
    auto old = log_in("u", "t", "same");
    auto fresh = log_in("u", "t", "same");
    ASSERT_EQ(old->closes.size(), 1u);
    EXPECT_EQ(old->closes[0].first, 0) << "closed without DISCONNECT";
    EXPECT_TRUE(fresh->closes.empty());
    deliver("u", old, {session_closed{}});
    deliver("u", fresh, {session_closed{}});
    settle();
  }
}

TEST_F(user_sessions_test, a_master_ends_other_devices_of_its_flag_only) {
  know("u", "t", device_level::slave);
  auto same_flag = log_in_at(1, "d1");
  auto other_flag = log_in_at(0, "d2");
  know("u", "t", device_level::master);
  auto master = log_in_at(1, "d3");
  ASSERT_EQ(same_flag->closes.size(), 1u);
  EXPECT_EQ(same_flag->closes[0],
            (std::pair<int, std::string>{12, "login in other device"}));
  EXPECT_TRUE(other_flag->closes.empty());
  EXPECT_TRUE(master->closes.empty());
}

TEST_F(user_sessions_test, a_slave_does_not_end_a_master_of_another_device) {
  know("u", "t", device_level::master);
  auto master = log_in_at(1, "d1");
  know("u", "t", device_level::slave);
  auto slave = log_in_at(1, "d2");
  EXPECT_TRUE(master->closes.empty());
  EXPECT_TRUE(slave->closes.empty());
}

TEST_F(user_sessions_test, without_tokens_everybody_is_a_slave) {
  test::edit(services->config)->auth.token_auth_on = false;
  know("u", "t", device_level::master);
  auto one = log_in("u", "", "d1");
  auto two = log_in("u", "", "d2");
  EXPECT_TRUE(one->closes.empty());
  EXPECT_EQ(two->identity()->level, device_level::slave);
}

TEST_F(user_sessions_test, a_refused_login_ends_nobody) {
  know("u", "t", device_level::master);
  auto old = log_in("u", "t", "d1");
  log_in("u", "wrong", "d2");
  client.public_key = "c2hvcnQ=";
  log_in("u", "t", "d3");
  EXPECT_TRUE(old->closes.empty());
  EXPECT_EQ(sessions_of_u(), 1u);
}

TEST_F(user_sessions_test, another_user_is_never_concerned) {
  know("u", "t", device_level::master);
  know("v", "t", device_level::master);
  auto u = log_in("u", "t", "same");
  log_in("v", "t", "same");
  EXPECT_TRUE(u->closes.empty());
}

TEST_F(user_sessions_test, the_end_of_one_session_leaves_the_others) {
  know("u", "t");
  auto one = log_in("u", "t", "d1");
  auto two = log_in("u", "t", "d2");
  deliver("u", one, {session_closed{}});
  settle();
  std::vector<session_ptr> left;
  services->sessions->append_sessions("u", left);
  ASSERT_EQ(left.size(), 1u);
  EXPECT_EQ(left[0], two);
}

TEST_F(user_sessions_test, missed_what_was_pushed_right_behind_a_login) {
  know("u", "t");
  auto s = connection();
  std::vector<session_ptr> found;
  s->on_welcome = [&] { services->sessions->append_sessions("u", found); };
  log_in_over(s, "u", "t");
  EXPECT_EQ(reason(*s), 1);
  EXPECT_EQ(found.size(), 1u) << "nobody could push to it";
}

TEST_F(user_sessions_test, a_user_without_sessions_leaves_at_once) {
  know("u", "t");
  auto first = log_in("u", "t");
  auto second = log_in("u", "t", "other");
  deliver("u", first, {session_closed{}});
  settle();
  EXPECT_EQ(users->size(), 1u);
  deliver("u", second, {session_closed{}});
  settle();
  EXPECT_EQ(users->size(), 0u);
  EXPECT_EQ(reason(*log_in("u", "t")), 1) << "and comes back";
}

TEST_F(user_sessions_test, a_user_that_comes_back_finds_its_rate_as_it_was) {
  test::edit(services->config)->auth.disable_encryption = true;
  test::edit(services->config)->rates.user_per_second = 1;
  know("u", "t");
  for (int i = 0; i < 2; ++i) {
    auto s = log_in("u", "t");
    deliver("u", s, {plain_send("a", "x", 1)});
    settle();
    EXPECT_EQ(s->all<wire::sendack_frame>().at(0).reason, i == 0 ? 1 : 22);
    deliver("u", s, {session_closed{}});
    settle();
  }
}

TEST_F(user_sessions_test, uids_that_strangers_make_up_leave_nothing_behind) {
  for (int i = 0; i < 50; ++i) {
    auto uid = "made up " + std::to_string(i);
    auto s = log_in(uid, "wrong");
    EXPECT_TRUE(s->refused);
    deliver(uid, s, {session_closed{}});
    settle();
  }
  EXPECT_EQ(users->size(), 0u);
  EXPECT_EQ(stats->value(counter::users_retired), 50u);
}

TEST_F(user_sessions_test, a_tick_that_fails_is_not_tried_again_at_once) {
  know("u", "t");
  auto s = log_in("u", "t");
  services->steady_ms
    = []() -> std::int64_t { throw std::runtime_error{"no time"}; };
  users->for_each(
    [this](auto&, auto& ref) { self->send(ref.handle, atom::tick::value); });
  settle(); // for ever, if it were
  users->for_each([](auto&, auto& ref) { EXPECT_EQ(ref.lease->faults, 1u); });
  EXPECT_EQ(users->size(), 1u);
}

TEST_F(user_sessions_test, logins_that_wait_are_bounded) {
  know("u", "t");
  auto s = log_in("u", "t");
  auto knock = [this] {
    auto res = connection();
    wire::connect_frame f;
    f.uid = "u";
    f.token = "wrong";
    f.client_key = client.public_key;
    deliver("u", res, {connect_request{f, false}});
    return res;
  };
  std::vector<std::shared_ptr<test::recording_session>> strangers;
  for (int i = 0; i < 90; ++i) // the queue has room for 100
    strangers.push_back(knock());
  auto early = [](auto& x) { return x->refused; };
  settle();
  EXPECT_TRUE(std::all_of(strangers.begin(), strangers.end(), early));
  EXPECT_GE(std::count_if(strangers.begin(), strangers.end(),
                          [](auto& x) { return x->written.empty(); }),
            50)
    << "turned away in silence, so that they may try again";
  EXPECT_EQ(reason(*log_in("u", "t", "late")), 1);
  EXPECT_TRUE(s->closes.empty());
}

TEST_F(user_sessions_test, pushes_again_what_is_due_with_the_first_bytes) {
  test::edit(services->config)->message_retry.interval
    = std::chrono::seconds{7};
  test::edit(services->config)->message_retry.max_count = 3;
  know("u", "t");
  auto s = log_in("u", "t");
  auto other = log_in("u", "t", "e");
  byte_vector frame;
  wire::recv_frame f;
  f.message_id = 5;
  f.timestamp = 1;
  ASSERT_EQ(wire::encode(f, 5, frame), errc::none);
  s->due.push_back({5, shared_bytes{std::move(frame)}, 0, 1});
  remind();
  EXPECT_EQ(s->due_before_ms, now - 7'000);
  EXPECT_EQ(s->due_attempts_max, 3u);
  ASSERT_EQ(look_ups.size(), 1U);
  std::get<fetch_retries>(look_ups[0]->what)
    .answer->answer(std::vector{retry_verdict::as_sent});
  auto again = s->all<wire::recv_frame>();
  ASSERT_EQ(again.size(), 1u);
  EXPECT_EQ(again[0].message_id, 5);
  EXPECT_EQ(again[0].timestamp, 1);
  EXPECT_FALSE(again[0].flags.dup);
  EXPECT_TRUE(other->all<wire::recv_frame>().empty());
  EXPECT_EQ(stats->value(counter::recvs_resent), 1u);
}

TEST_F(user_sessions_test, does_not_push_a_purged_message_again) {
  know("u", "t");
  auto s = log_in("u", "t");
  for (const std::uint32_t seq : {3U, 4U}) {
    byte_vector frame;
    wire::recv_frame f;
    f.message_seq = seq;
    ASSERT_EQ(wire::encode(f, 5, frame), errc::none);
    s->due.push_back({.id = seq,
                      .frame = shared_bytes{std::move(frame)},
                      .seq = seq,
                      .channel_type = 2,
                      .channel_id = "g"});
  }
  auto due = s->due;
  remind();
  ASSERT_EQ(look_ups.size(), 1U);
  const auto& query = std::get<fetch_retries>(look_ups[0]->what);
  EXPECT_EQ(query.messages.at(0).channel, (channel_key{2, "g"}));
  EXPECT_EQ(query.messages.at(0).seq, 3U);
  EXPECT_EQ(query.messages.at(0).uid, "u");
  query.answer->answer(
    std::vector{retry_verdict::changed, retry_verdict::as_sent});
  ASSERT_EQ(s->all<wire::recv_frame>().size(), 1U);
  EXPECT_EQ(s->all<wire::recv_frame>()[0].message_seq, 4U);
  s->due = due;
  for (group_id group = 1; group <= limits::data_groups; ++group)
    services->slots->cache_validity->publish(group, 0, false);
  remind();
  EXPECT_EQ(look_ups.size(), 1U) << "without a read lease, nothing is retried";
}

TEST_F(user_sessions_test, retries_an_edited_message_from_the_history) {
  know("u", "t");
  auto s = log_in("u", "t");
  for (const std::uint32_t seq : {3U, 4U, 5U, 6U})
    s->due.push_back({.id = seq,
                      .frame = {},
                      .seq = seq,
                      .channel_type = 2,
                      .channel_id = "g"});
  remind();
  using enum retry_verdict;
  const auto decide = [this](std::size_t i, std::vector<retry_verdict> all) {
    std::get<fetch_retries>(look_ups.at(i)->what)
      .answer->answer(std::move(all));
  };
  decide(0, {changed, changed, changed, skip});
  ASSERT_EQ(history_reads.size(), 3U);
  EXPECT_EQ(history_reads[1].range.first, 4U);
  history_reads[0].answer->answer(history{});
  stored_message latest;
  latest.seq = latest.body.message_id = 4;
  history_reads[1].answer->answer(history{{latest}});
  decide(1, {changed});
  // The user is removed while the node reads this one.
  latest.seq = latest.body.message_id = 5;
  history_reads[2].answer->answer(history{{latest}});
  decide(2, {skip});
  ASSERT_EQ(s->all<wire::recv_frame>().size(), 1U);
  EXPECT_EQ(s->all<wire::recv_frame>()[0].message_seq, 4U);
  EXPECT_EQ(s->all<wire::recv_frame>()[0].channel_id, "g");
}

TEST_F(user_sessions_test, a_login_that_fails_inside_is_answered_with_15) {
  auto chain
    = std::make_shared<handler_chain<login>>(event_type::connect, *stats);
  chain->add("view", &user_state::fetch_login_view).add("fail", &fail);
  services->connect = chain;
  know("u", "t");
  auto s = log_in("u", "t");
  EXPECT_EQ(reason(*s), 15);
  EXPECT_TRUE(s->refused);
  EXPECT_EQ(stats->value(counter::logins_refused), 1u);
  services->build_chains();
  EXPECT_EQ(reason(*log_in("u", "t")), 1) << "the user goes on";
}

TEST_F(user_sessions_test, a_login_whose_record_cannot_be_read_may_try_again) {
  know("u", "t");
  script->read_error = errc::unavailable;
  auto s = log_in("u", "t");
  EXPECT_TRUE(s->refused);
  EXPECT_TRUE(s->written.empty()) << "a CONNACK would be final";
  EXPECT_EQ(stats->value(counter::logins_refused), 1u);
}

TEST_F(user_sessions_test, a_json_login_hears_of_a_record_that_cannot_be_read) {
  know("u", "t");
  script->read_error = errc::unavailable;
  auto s = connection();
  wire::connect_frame f;
  f.uid = "u";
  f.token = "t";
  deliver("u", s, {connect_request{f, true}});
  settle();
  EXPECT_TRUE(s->refused);
  EXPECT_NE(as_text(s->written).find("reasonCode 15"), std::string_view::npos);
}
