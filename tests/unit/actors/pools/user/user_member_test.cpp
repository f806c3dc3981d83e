#include "actors/sessions/presence/member_sessions.hpp"
#include "messages/chat/users/logout.hpp"
#include "messages/metrics/counter.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/unit/actors/pools/user/user_fixture.hpp"

#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace jindou::test {
namespace {

/// Tests of user actors on node 1 of a cluster. The test simulates node 2 and
/// the Raft host.
class user_member_test : public user_fixture {
protected:
  using closes = std::vector<std::pair<int, std::string>>;

  user_member_test() {
    edit(services->config)->auth.disable_encryption = true;
    auto send = [this](const std::vector<peer::batch>& x) {
      sent.push_back(x.at(0).records.at(0));
    };
    parts.presence = std::make_shared<presence_service>(
      presence_options{services->sessions, send, stats, services->now_ms,
                       services->steady_ms, senders});
    parts.evicted = std::make_shared<evictions>(
      services->sessions, services->slots->cache_validity, stats);
    auto map = *services->slots;
    map.barrier = [this](const barrier_ptr& x) {
      last_groups = x->groups;
      hold_barriers ? barriers.push_back(x->answer) : x->answer->answer({});
    };
    parts.barrier = std::make_shared<login_barrier>(map);
    services->member = std::make_shared<member_sessions>(parts);
    services->online = online_users{services->sessions, parts.presence};
    know("u", "t", device_level::master);
  }

  void link() {
    parts.presence->on_link({2, 1, true, 1});
    receive(presence_kind::confirmed);
    sent.clear();
  }

  void receive(presence_kind kind, byte_vector body = {},
               std::uint64_t epoch = 1) const {
    peer::record x{
      static_cast<std::uint8_t>(kind), {}, shared_bytes{std::move(body)}};
    parts.presence->on_batch({2, epoch, peer::service::presence, {x}});
  }

  void receive_login(std::uint8_t flag, std::uint64_t epoch = 1) const {
    presence_row row{"u",
                     {connection_id_of(2, 1, flag), flag, device_level::master},
                     0,
                     1ULL << 60};
    receive(presence_kind::update, encode_presence({.changes = {row}}), epoch);
  }

  presence_change last_sent() const {
    return decode_presence(sent.at(sent.size() - 1).body.span())
      .value_or(presence_update{})
      .changes.at(0);
  }

  void answer_barrier(std::size_t i, result<void> x) {
    reply_ptr<void>{barriers.at(i)}->answer(x);
    settle();
  }

  void answer_view(std::size_t i) {
    script->held_reads.at(i)->answer->answer(script->users["u"]);
    settle();
  }

  void end_read_lease() {
    auto group = services->slots->group_of_hash(hash_of_channel(1, "u"));
    services->slots->cache_validity->publish(group, 0, false);
  }

  std::shared_ptr<light_senders> senders = std::make_shared<light_senders>();
  member_sessions parts;
  std::vector<peer::record> sent;
  bool hold_barriers = false;
  std::vector<group_id> last_groups;
  std::vector<reply_ptr<void>> barriers;
};

TEST_F(user_member_test, sends_the_connack_after_linked_nodes_confirm) {
  link();
  auto s = log_in("u", "t");
  EXPECT_EQ(std::get<presence_row>(last_sent()).device.connection, s->id());
  EXPECT_EQ(reason(*s), -1);
  receive(presence_kind::confirmed);
  EXPECT_EQ(reason(*s), 1);
  deliver("u", s, {session_closed{}});
  settle();
  EXPECT_EQ(std::get<presence_gone>(last_sent()).connection, s->id());
}

TEST_F(user_member_test, waits_briefly_for_a_slow_node_not_for_a_lost_one) {
  link();
  auto s = log_in("u", "t");
  now += 399;
  parts.presence->on_tick();
  EXPECT_EQ(reason(*s), -1);
  auto later = log_in("u", "t");
  now += 100;
  parts.presence->on_tick();
  EXPECT_EQ(reason(*s), 1);
  EXPECT_EQ(reason(*later), -1);
  parts.presence->on_link({2, 1, false});
  EXPECT_EQ(reason(*later), 1);
  EXPECT_EQ(stats->value(counter::presence_unconfirmed), 1U);
}

TEST_F(user_member_test, is_kicked_by_a_later_login_on_another_node) {
  auto s = log_in("u", "t");
  link();
  receive_login(0, 7);
  EXPECT_TRUE(s->closes.empty()) << "the update has another link epoch";
  receive_login(0);
  EXPECT_EQ(s->closes, (closes{{12, "login in other device"}}));
}

TEST_F(user_member_test, reports_own_and_remote_sessions_to_the_webhooks) {
  std::vector<bool> own;
  services->on_online = [&](auto& x) { own.push_back(x.online); };
  std::size_t remote = 0;
  services->member->presence->watch(
    {[&](node_id, auto& x) { remote += x.changes.size(); }, nullptr});
  link();
  EXPECT_TRUE(services->online.devices("u").empty());
  receive_login(1);
  receive_login(2);
  deliver("u", log_in("u", "t"), {session_closed{}});
  deliver("u", log_in("u", "wrong"), {session_closed{}});
  settle();
  EXPECT_EQ(own, (std::vector{true, false}));
  EXPECT_EQ(remote, 2U);
  EXPECT_FALSE(services->online.devices("u").empty());
  EXPECT_EQ(services->online.other_nodes("u"), std::vector<node_id>{2});
}

TEST_F(user_member_test, confirms_and_counts_a_malformed_update) {
  link();
  receive(presence_kind::update, byte_vector(3));
  EXPECT_EQ(stats->value(counter::presence_dropped), 1U);
  EXPECT_EQ(sent.size(), 1U);
}

TEST_F(user_member_test, completes_a_kick_after_all_nodes_confirm) {
  link();
  auto done = std::make_shared<bool>(false);
  end_sessions request;
  request.device_flag = 2;
  request.answer = make_reply<void>([done](result<void> x) { *done = !!x; });
  deliver("u", nullptr, {std::move(request)});
  settle();
  EXPECT_EQ(std::get<presence_kick>(last_sent()).request.flag, 2);
  EXPECT_FALSE(*done);
  receive(presence_kind::confirmed);
  EXPECT_TRUE(*done);
}

TEST_F(user_member_test, waiting_logins_share_the_next_barrier) {
  hold_barriers = true;
  auto first = log_in("u", "t");
  auto second = log_in("v", "t");
  auto third = log_in("w", "t");
  EXPECT_EQ(script->reads, 0U);
  answer_barrier(0, {});
  EXPECT_EQ(reason(*first), 1);
  EXPECT_EQ(script->reads, 1U) << "the others wait for the next barrier";
  answer_barrier(1, errc::unavailable);
  EXPECT_TRUE(second->refused && third->refused && third->written.empty());
  EXPECT_EQ(barriers.size(), 2U);
}

TEST_F(user_member_test, a_stalled_group_does_not_fail_a_login) {
  hold_barriers = true;
  parts.barrier->on_tick(now);
  services->slots->cache_validity->publish(0, 0, false);
  auto s = log_in("u", "t");
  parts.barrier->on_tick(now + login_barrier::stalled_after_ms - 1);
  ASSERT_EQ(barriers.size(), 1U);
  parts.barrier->on_tick(now + login_barrier::stalled_after_ms);
  ASSERT_EQ(last_groups.size(), limits::data_groups);
  EXPECT_EQ(last_groups.front(), 1U);
  answer_barrier(0, errc::unavailable);
  answer_barrier(1, {});
  EXPECT_EQ(reason(*s), 1);
}

TEST_F(user_member_test, a_node_without_most_leases_skips_no_group) {
  hold_barriers = true;
  parts.barrier->on_tick(now);
  for (group_id group = 0; group < 20; ++group)
    services->slots->cache_validity->publish(group, 0, false);
  parts.barrier->on_tick(now + login_barrier::stalled_after_ms);
  log_in("u", "t");
  EXPECT_EQ(barriers.size(), 1U);
  EXPECT_TRUE(last_groups.empty());
}

TEST_F(user_member_test, a_stored_send_after_no_persist_starts_a_batch) {
  auto s = log_in("u", "t");
  std::vector<user_event> sends;
  sends.reserve(4);
  for (std::uint32_t seq = 1; seq <= 4; ++seq) {
    auto f = plain_send("v", "x", seq);
    f.flags.no_persist = seq % 2 == 0;
    sends.emplace_back(f);
  }
  deliver("u", s, std::move(sends));
  settle();
  ASSERT_EQ(submitted_to.size(), 2U);
  EXPECT_EQ(std::get<submit_batch>(submitted_to[1]->content).items.size(), 2U);
}

TEST_F(user_member_test, closes_without_a_frame_while_not_serving) {
  auto s = log_in("u", "t");
  parts.evicted->on_tick(now);
  hold_barriers = true;
  know("v", "t");
  auto under_way = log_in("v", "t");
  services->slots->cache_validity->serve(false);
  parts.evicted->on_tick(now);
  parts.evicted->on_tick(now + 100);
  EXPECT_EQ(s->closes, (closes{{0, "node_isolated"}}));
  auto late = log_in("v", "t");
  EXPECT_TRUE(late->refused && late->written.empty());
  answer_barrier(0, {});
  EXPECT_EQ(under_way->closes, (closes{{0, ""}}));
  EXPECT_TRUE(under_way->written.empty());
}

TEST_F(user_member_test, closes_sessions_when_commands_are_applied) {
  auto s = log_in("u", "t");
  auto& aut = *parts.evicted;
  aut.on_applied(command::device_put{"u", 1, device_level::master, "new"});
  aut.on_applied(command::device_put{"u", 0, device_level::slave, "new"});
  aut.on_applied(command::channel_put{{2, "u"}, command::channel_flags::ban});
  aut.on_applied(command::channel_put{{1, "u"}, 0});
  EXPECT_TRUE(s->closes.empty());
  aut.on_applied(command::device_put{"u", 0, device_level::master, "new"});
  aut.on_applied(command::device_put{"u", 0, device_level::master, ""});
  aut.on_applied(command::channel_put{{1, "u"}, command::channel_flags::ban});
  EXPECT_EQ(s->closes,
            (closes{{12, "账号在其他设备上登录"}, {12, ""}, {19, ""}}));
}

TEST_F(user_member_test, keeps_no_flag_after_a_logout_of_all_or_an_erasure) {
  auto s = log_in("u", "t");
  const std::vector<std::uint8_t> stored{7};
  for (const auto& x : logout_commands("u", 7, stored, true))
    parts.evicted->on_applied(x);
  EXPECT_TRUE(s->closes.empty());
  for (const auto& x : logout_commands("u", std::nullopt, stored, false))
    parts.evicted->on_applied(x);
  parts.evicted->on_applied(command::user_drop{"u"});
  EXPECT_EQ(s->closes, (closes{{12, ""}, {12, ""}}));
}

TEST_F(user_member_test, disconnects_each_jwt_session_at_a_logout_of_all) {
  for (const auto flag : std::vector<std::uint8_t>{0, 1, 2, 7}) {
    const auto s = connection();
    session_identity who;
    who.uid = "u" + std::to_string(flag);
    who.device_flag = flag;
    who.expires_ms = 1;
    s->establish(who);
    services->sessions->add(s);
    for (const auto& x : logout_commands(who.uid, std::nullopt, {}, true))
      parts.evicted->on_applied(x);
    EXPECT_EQ(s->closes.at(0).first, 12) << "the first close decides";
  }
}

TEST_F(user_member_test, closes_all_sessions_once_after_a_snapshot) {
  auto s = log_in("u", "t");
  parts.evicted->on_tick(0);
  EXPECT_TRUE(s->closes.empty());
  parts.evicted->on_replaced();
  parts.evicted->on_tick(1);
  parts.evicted->on_tick(10'000);
  EXPECT_EQ(s->closes, (closes{{0, "node_isolated"}}));
}

TEST_F(user_member_test, reads_again_if_the_token_changes_during_login) {
  script->hold_reads = true;
  auto s = log_in("u", "t");
  parts.evicted->on_applied(
    command::device_put{"u", 0, device_level::master, "new"});
  answer_view(0);
  know("u", "new");
  answer_view(1);
  EXPECT_EQ(reason(*s), 2);
}

TEST_F(user_member_test, reads_for_each_send_without_a_read_lease) {
  auto s = log_in("u", "t");
  end_read_lease();
  script->hold_reads = true;
  deliver("u", s, {plain_send("a", "1", 1)});
  settle();
  deliver("u", s, {plain_send("a", "2", 2)});
  now += 4'000; // This is enough time for two elections.
  self->send(users->find("u").handle, atom::tick::value);
  answer_view(0);
  script->users["u"].channel_flags = command::channel_flags::ban;
  answer_view(1);
  auto acks = s->all<wire::sendack_frame>();
  ASSERT_EQ(acks.size(), 2U);
  EXPECT_EQ(acks[0].reason, 1);
  EXPECT_EQ(acks[1].reason, 19);
}

TEST_F(user_member_test, reports_low_rate_senders_at_intervals) {
  link();
  receive(presence_kind::light_sender);
  parts.presence->on_tick();
  EXPECT_EQ(senders->last_ms(), now);
  EXPECT_TRUE(sent.empty()) << "no echo";
  for (auto i = 0; i < 10; ++i) {
    senders->here_ms = now += 100;
    parts.presence->on_tick();
  }
  EXPECT_EQ(sent.size(), 4U);
}

} // namespace
} // namespace jindou::test
