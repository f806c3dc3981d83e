#include "actors/basics/rate_limits/declared_rate.hpp"
// Tests the options that protect the mobile SDKs from other users' messages.

#include "messages/catalog/look_up.hpp"
#include "messages/metrics/counter.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/unit/actors/pools/user/user_fixture.hpp"

#include <fmt/format.h>

namespace jindou::test {

class user_client_rules_test : public user_fixture {
protected:
  user_client_rules_test() {
    edit(services->config)->auth.disable_encryption = true;
    know("u", "t");
  }

  bool logs_in_without_streams(std::uint8_t version, std::uint8_t device_flag,
                               bool json_rpc = false) {
    wire::connect_frame f;
    f.version = version;
    f.device_flag = device_flag;
    f.uid = "u";
    f.token = "t";
    auto to = connection();
    deliver("u", to, {connect_request{f, json_rpc}});
    settle();
    return to->identity()->without_streams;
  }

  /// Sends one message and returns the reason code of its SENDACK.
  int reason_for(std::string_view payload, bool no_persist = false) {
    auto from = log_in("u", "t");
    auto f = plain_send("a", payload, 1);
    f.flags.no_persist = no_persist;
    deliver("u", from, {f});
    settle();
    return from->all<wire::sendack_frame>().at(0).reason;
  }
};

TEST_F(user_client_rules_test, passes_a_watch_list_to_no_channel) {
  services->watch = [](connection_id, const auto&, std::string_view payload) {
    return payload == "list"  ? errc::none
           : payload == "bad" ? errc::forbidden_payload
                              : errc::unsupported;
  };
  services->build_chains();
  const auto from = log_in("u", "t");
  const auto system = well_known::system_uid;
  deliver("u", from,
          {plain_send(system, "list", 1), plain_send(system, "bad", 2),
           plain_send(system, "text", 3), plain_send("a", "list", 4)});
  settle();
  std::string acks;
  for (const auto& x : from->all<wire::sendack_frame>())
    acks += fmt::format("{}:{}:{} ", x.client_seq, x.reason, x.message_seq);
  EXPECT_EQ(acks, "1:1:0 2:11:0 3:1:1 4:1:1 ");
  EXPECT_EQ(submitted_to.size(), 2U);
}

TEST_F(user_client_rules_test, counts_a_large_send_as_several_with_moderation) {
  edit(services->config)->rates.user_per_second = 1;
  edit(services->config)->rates.user_burst = 5;
  const auto from = log_in("u", "t");
  std::uint32_t seq = 0;
  // Sends one batch, and returns how many SENDs passed.
  const auto passed = [&](std::initializer_list<std::size_t> sizes) {
    std::vector<user_event> batch;
    for (const auto size : sizes)
      batch.emplace_back(plain_send("a", std::string(size, 'x'), ++seq));
    const auto earlier = stats->value(counter::sends_rate_limited);
    deliver("u", from, std::move(batch));
    settle();
    return sizes.size() - (stats->value(counter::sends_rate_limited) - earlier);
  };
  constexpr std::size_t unit = 8 << 10;
  EXPECT_EQ(passed({4 * unit, 4 * unit, 4 * unit}), 3U);
  edit(services->config)->moderation.on = true;
  now += 60'000;
  EXPECT_EQ(passed({unit - 1, unit - 1, unit - 1, unit - 1, unit - 1}), 5U);
  now += 60'000;
  EXPECT_EQ(passed({4 * unit, 4 * unit, 1}), 2U);
  now += 60'000;
  EXPECT_EQ(passed({9 * unit}), 1U) << "it is larger than the burst";
  now += 5'000;
  EXPECT_EQ(passed({1}), 0U);
  now += 1'000;
  EXPECT_EQ(passed({1}), 1U);

  // The pushers have delivered 20 seconds' worth beyond the burst.
  now += 60'000;
  constexpr auto limit = declared_rate<rate_limits::user_delivered_bytes>;
  constexpr auto large = rate_limits::large_payload_bytes;
  services->delivered_bytes->charge(limit, "u",
                                    limit.burst + (20 * limit.per_second), now);
  EXPECT_EQ(passed({large - 1, large, 4 * unit}), 1U);
  edit(services->config)->moderation.on = false;
  EXPECT_EQ(passed({large}), 1U);
  edit(services->config)->moderation.on = true;
  now += 20'000;
  EXPECT_EQ(passed({large}), 0U);
  now += 1;
  EXPECT_EQ(passed({large}), 1U);
}

TEST_F(user_client_rules_test, hides_streams_only_from_old_binary_apps) {
  for (std::uint8_t version = 1; version < 5; ++version) {
    EXPECT_TRUE(logs_in_without_streams(version, 0)) << "app";
    EXPECT_TRUE(logs_in_without_streams(version, 2)) << "PC";
    EXPECT_FALSE(logs_in_without_streams(version, 1)) << "web";
    EXPECT_FALSE(logs_in_without_streams(version, 0, true)) << "JSON-RPC";
  }
  EXPECT_FALSE(logs_in_without_streams(5, 0));
}

TEST_F(user_client_rules_test, applies_reloaded_streams_to_old_clients) {
  EXPECT_TRUE(logs_in_without_streams(4, 0));
  edit(services->config)->gateway.streams_to_old_clients = true;
  EXPECT_FALSE(logs_in_without_streams(4, 0));
}

TEST_F(user_client_rules_test, applies_reloaded_payload_rule) {
  const auto* erase = R"({"type":99,"cmd":"messageEerase"})";
  const auto* typing = R"({"type":99,"cmd":"typing"})";
  EXPECT_EQ(reason_for(erase, true), 11);
  EXPECT_EQ(reason_for(typing), 1);
  edit(services->config)->auth.strict_payloads = true;
  EXPECT_EQ(reason_for(erase, true), 11);
  EXPECT_EQ(reason_for(typing), 11) << "a stored command";
  EXPECT_EQ(reason_for(typing, true), 1);
  edit(services->config)->auth.client_commands = "messageEerase";
  EXPECT_EQ(reason_for(typing, true), 11);
  EXPECT_EQ(reason_for(erase, true), 1);
  EXPECT_EQ(submitted_to.size(), 3U);
  EXPECT_EQ(stats->value(counter::payloads_rejected), 4U);
}

TEST_F(user_client_rules_test, rejects_cards_and_lines_with_the_client_api) {
  for (const auto* address : {"", "127.0.0.1:5002"}) {
    edit(services->config)->client_api.addr = address;
    for (const auto* x : {R"({"type":1100})", R"({"type":1200})"})
      EXPECT_EQ(reason_for(x), *address == 0 ? 1 : 11) << x;
    EXPECT_EQ(reason_for(R"({"type":1101})"), 1);
  }
}

TEST_F(user_client_rules_test, passes_on_the_good_payloads_of_a_batch) {
  edit(services->config)->auth.strict_payloads = true;
  auto from = log_in("u", "t");
  deliver("u", from,
          {plain_send("a", R"({"type":1})", 1), plain_send("a", "text", 2),
           plain_send("a", R"({"type":2})", 3)});
  settle();
  ASSERT_EQ(from->all<wire::sendack_frame>().size(), 3U);
  for (const auto& x : from->all<wire::sendack_frame>())
    EXPECT_EQ(x.reason, x.client_seq == 2 ? 11 : 1);
}

TEST_F(user_client_rules_test, rejects_names_that_the_http_api_cannot_repeat) {
  using namespace std::string_view_literals;
  auto from = log_in("u", "t");
  std::vector all(6, plain_send("a", "text", 1));
  all[0].channel_id = "a\0"sv;
  all[1].channel_id = "a\xff";
  all[2].client_msg_no = "\xff";
  all[3].topic = "\xc3";
  all[4].stream_no = "\x80";
  all[5].topic = "话题";
  deliver("u", from, {all.begin(), all.end()});
  deliver("u", from, {sub("a\xff")});
  settle();
  std::string reasons;
  for (const auto& x : from->all<wire::sendack_frame>())
    reasons += fmt::format("{} ", x.reason);
  EXPECT_EQ(reasons, "11 11 11 11 11 1 ");
  EXPECT_EQ(from->all<wire::suback_frame>().at(0).reason, 11);
  EXPECT_EQ(submitted_to.size(), 1U);
}

TEST_F(user_client_rules_test, closes_command_channels_with_strict_payloads) {
  auto from = log_in("u", "t");
  for (const auto is_strict : {false, true}) {
    edit(services->config)->auth.strict_payloads = is_strict;
    deliver("u", from, {plain_send("a____cmd", R"({"type":1})", 1)});
    settle();
    EXPECT_EQ(from->all<wire::sendack_frame>().back().reason,
              is_strict ? 11 : 1);
  }
}

TEST_F(user_client_rules_test, fails_a_mention_of_all_without_a_known_role) {
  edit(services->config)->moderation.mention_all_members_max = 20;
  services->build_chains();
  auto from = log_in("u", "t");
  auto to_all = plain_send("g", R"({"mention":{"all":1}})", 1);
  to_all.channel_type = channel_type::group;
  deliver("u", from, {to_all, to_all, plain_send("a", "text", 2)});
  settle();
  ASSERT_EQ(look_ups.size(), 1U);
  std::get<fetch_member_facts>(look_ups[0]->what).answer->answer(errc::busy);
  settle();
  ASSERT_EQ(from->all<wire::sendack_frame>().size(), 3U);
  for (const auto& x : from->all<wire::sendack_frame>())
    EXPECT_EQ(x.reason, x.client_seq == 1 ? 15 : 1);
}

} // namespace jindou::test
