#include "actors/chat/groups/api/channel_requests.hpp"
#include "actors/sessions/session_table.hpp"
#include "messages/basics/hash.hpp"
#include "messages/metrics/counter.hpp"
#include "tests/unit/actors/pools/channel/channel_fixture.hpp"

#include <map>

using namespace jindou;
using namespace jindou::actors;

namespace {

std::vector<std::string> some_uids(std::size_t n) {
  std::vector<std::string> res;
  for (std::size_t i = 0; i < n; ++i)
    res.push_back("u" + std::to_string(i));
  return res;
}

} // namespace

/// Which receivers a message has, and in which lanes its pushes stand.
class channel_lanes_test : public test::channel_fixture {
protected:
  using lanes = std::map<std::string, std::uint64_t>;

  /// The lane of each receiver of the pushes since the last call.
  lanes take_lanes() {
    lanes res;
    for (auto& p : pushes)
      for (auto& uid : *p.receivers)
        EXPECT_TRUE(res.emplace(uid, p.lane).second) << uid << " twice";
    pushes.clear();
    return res;
  }

  lanes lanes_of_send(const channel_key& to) {
    send("u0", to, {message("x")});
    settle();
    return take_lanes();
  }

  /// Makes members as HTTP does: of a long list as many commands as it takes.
  void join(const std::vector<std::string>& who, bool reset) {
    std::vector<command::any> commands;
    actors::http::append_members(commands, g, command::list::subscriber, reset,
                                 who);
    EXPECT_EQ(settled(order(g, std::move(commands)))->error, errc::none);
  }
};

TEST_F(channel_lanes_test, a_reset_moves_nobody_while_a_push_is_under_way) {
  group(g, some_uids(950));
  hold_pushes = true;
  auto before = lanes_of_send(g);
  ASSERT_EQ(before.size(), 950u);
  join(some_uids(950), true);
  EXPECT_EQ(lanes_of_send(g), before);
  order(g, command::members_clear{g, command::list::subscriber});
  join(some_uids(20), false);
  for (auto& [uid, lane] : lanes_of_send(g))
    EXPECT_EQ(lane, before[uid]) << uid;
}

TEST_F(channel_lanes_test, a_command_channel_keeps_lanes_when_it_reads_anew) {
  group(g, some_uids(100));
  channel_key commands{2, "g____cmd"};
  hold_pushes = true;
  auto before = lanes_of_send(commands);
  ASSERT_EQ(before.size(), 100u);
  group(g, some_uids(101));
  slots->cache_validity->raise(slot_of(hash_of_channel(g.type, g.id)));
  auto after = lanes_of_send(commands);
  EXPECT_EQ(after.size(), 101u);
  after.erase("u100");
  EXPECT_EQ(after, before);
}

TEST_F(channel_lanes_test, splits_anew_when_nothing_is_under_way) {
  group(g, some_uids(50));
  EXPECT_EQ(lanes_of_send(g).size(), 50u);
  join(some_uids(5'000), true);
  send("u0", g, {message("x")});
  settle();
  EXPECT_GE(pushes.size(), 40u);
}

TEST_F(channel_lanes_test, a_part_that_cannot_be_split_is_pushed_in_pieces) {
  group(g, some_uids(50));
  hold_pushes = true;
  auto lane = lanes_of_send(g)["u0"];
  join(some_uids(5'000), false);
  send("u0", g, {message("x")});
  settle();
  for (auto& p : pushes)
    EXPECT_LE(p.receivers->size(), limits::receivers_per_push_max);
  auto all = take_lanes();
  EXPECT_EQ(all.size(), 5'000u);
  for (auto& [uid, where] : all)
    EXPECT_EQ(where, lane) << uid;
}

TEST_F(channel_lanes_test, who_finds_the_pushers_full_is_pushed_to_off_line) {
  group(g, {"a", "b", "c"});
  hold_pushes = true;
  auto sent = settled(send("a", g, {message("x"), message("y")}));
  ASSERT_FALSE(held_pushes.empty());
  for (auto& x : held_pushes)
    x->answer(errc::busy);
  ASSERT_EQ(sent->items.size(), 2u);
  EXPECT_EQ(sent->items[0].verdict, errc::none) << "it is stored";
  EXPECT_EQ(sent->items[1].verdict, errc::none);
  EXPECT_EQ(stats->value(counter::pushes_parked), 6u);
}

TEST_F(channel_lanes_test,
       a_dropped_push_does_not_leave_its_receivers_unaware) {
  auto table = std::make_shared<session_table>();
  shared->sessions = table;
  std::vector<std::shared_ptr<test::recording_session>> all;
  for (const auto* uid : {"a", "a", "b", "stranger"}) {
    all.push_back(
      std::make_shared<test::recording_session>(all.size() + 1, io));
    session_identity who;
    who.uid = uid;
    all.back()->establish(who);
    table->add(all.back());
  }
  group(g, {"a", "b"});
  hold_pushes = true;
  settled(send("a", g, {message("x")}, false, event_type::distribute, all[0]));
  held_pushes.at(0)->answer(errc::busy);
  const decltype(all[0]->closes) without_disconnect_frame{{0, "push_lost"}};
  EXPECT_TRUE(all[0]->closes.empty()) << "it has sent the message";
  EXPECT_EQ(all[1]->closes, without_disconnect_frame);
  EXPECT_EQ(all[2]->closes, without_disconnect_frame);
  EXPECT_TRUE(all[3]->closes.empty());
  EXPECT_EQ(stats->value(counter::deliveries_lost), 1U);
  shared->push = [](const auto&) { throw std::runtime_error{"no memory"}; };
  settled(send("a", g, {message("y")}));
  EXPECT_FALSE(all[0]->closes.empty());
}

TEST_F(channel_lanes_test, a_long_message_is_pushed_to_few_at_once) {
  group(g, some_uids(50));
  std::string text(limits::payload_bytes_max, 'x');
  auto large = message(text);
  large.client_msg_no = "1";
  send("u0", g, {large});
  settle();
  for (auto& p : pushes)
    EXPECT_LE(p.receivers->size() * text.size(), limits::push_work_bytes_max);
  EXPECT_EQ(take_lanes().size(), 50u);
}

TEST_F(channel_lanes_test, given_receivers_have_one_lane_in_every_list) {
  channel_key temp{8, "t"};
  auto give = [&](std::vector<std::string> to) {
    submit_batch batch;
    batch.channel = temp;
    batch.channel_id = temp.id;
    batch.from_uid = "sys";
    batch.system_device = true;
    batch.receivers
      = std::make_shared<const std::vector<std::string>>(std::move(to));
    batch.items = {message("x")};
    channels->deliver(directory_key(temp),
                      std::make_shared<channel_delivery>(
                        channel_batch{std::move(batch)}, 1, nullptr));
    settle();
    return take_lanes();
  };
  auto some = give({"u3", "u7"});
  auto many = give(some_uids(2'000));
  ASSERT_EQ(many.size(), 2'000u);
  EXPECT_EQ(some["u3"], many["u3"]);
  EXPECT_EQ(some["u7"], many["u7"]);
}

TEST_F(channel_lanes_test, a_message_goes_to_those_who_were_members_then) {
  group(g, {"u0", "u1"});
  send("u0", g, {message("before")}); // the channel knows its view
  settle();
  pushes.clear();
  script->hold = true;
  send("u0", g, {message("1")});
  order(g, command::members_remove{g, command::list::subscriber, {"u1"}});
  settle();
  script->hold = false;
  test::release(*script); // both answers come in one turn
  settle();
  EXPECT_EQ(pushed_uids(), (std::vector<std::string>{"u0", "u1"}));
}

TEST_F(channel_lanes_test, shows_in_its_lease_that_it_has_gathered_a_push) {
  const channel_key to{channel_type::group, "gathers"};
  group(to, {"a", "b"});
  std::vector<std::uint32_t> at_push;
  const auto count
    = [&] { return channels->find(directory_key(to)).lease->gathering.load(); };
  shared->push = [&](const push_delivery_ptr& x) {
    at_push.push_back(count());
    x->answer(errc::none);
  };
  settled(send("a", to, {message("stored")}));
  settled(send("a", to, {message("typing", true)}));
  EXPECT_EQ(at_push, (std::vector<std::uint32_t>{1, 3}));
  EXPECT_EQ(count(), 4U);
}
