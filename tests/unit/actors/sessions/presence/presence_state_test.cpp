#include "actors/sessions/presence/presence_state.hpp"
#include "messages/limits.hpp"

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

namespace jindou::actors {
namespace {

presence_row phone_at(node_id node, std::uint64_t number,
                      std::string uid = "u") {
  return {std::move(uid),
          {connection_id_of(node, 1, number), 0, device_level::master},
          number};
}

/// In these tests, node 1 sends presence updates and node 2 receives them.
class presence_state_test : public testing::Test {
protected:
  void link(std::uint64_t boot = 1) {
    one.link_up(2, 1);
    two.link_up(1, boot);
  }

  void disconnect() {
    one.link_down(2, 0);
    two.link_down(1, 0);
  }

  /// Passes at most `most` updates from node 1 to node 2, and returns their
  /// number.
  int pass(int most = 1'000) {
    for (auto n = 0;; ++n) {
      auto x = n < most ? one.take(2) : std::nullopt;
      if (!x)
        return n;
      EXPECT_EQ(decode_presence(encode_presence(*x)), x);
      for (auto& kick : two.apply_update(1, *x).kicks)
        kicks.push_back(kick);
      one.confirm(2);
    }
  }

  std::size_t known() const {
    return two.others().page({}, SIZE_MAX).size();
  }

  presence_state one, two;
  std::vector<kick_request> kicks;
};

TEST_F(presence_state_test, batches_changes_while_an_update_is_in_flight) {
  link();
  ASSERT_TRUE(one.take(2));
  one.log_in(phone_at(1, 1), 0);
  auto last = one.log_in(phone_at(1, 2), 0);
  EXPECT_FALSE(one.take(2));
  one.confirm(2);
  EXPECT_EQ(one.confirmed(), 0U);
  EXPECT_EQ(pass(), 1);
  EXPECT_EQ(one.confirmed(), last);
}

TEST_F(presence_state_test, sends_the_list_in_parts_while_sessions_change) {
  std::string longest(limits::name_bytes_max, 'x');
  for (std::uint64_t i = 1; i <= 100; ++i)
    one.log_in(phone_at(1, i, longest), 0);
  link();
  pass(1);
  one.log_out({longest, connection_id_of(1, 1, 1)});
  one.log_out({longest, connection_id_of(1, 1, 100)});
  auto fresh = one.log_in(phone_at(1, 101, "a"), 0);
  pass(1);
  EXPECT_EQ(one.confirmed(), fresh) << "waits for no list";
  EXPECT_GT(pass(), 1);
  EXPECT_EQ(known(), 99U);
}

TEST_F(presence_state_test, sends_a_new_list_to_a_lagging_node) {
  link();
  one.log_in(phone_at(1, 1), 0);
  pass();
  one.log_out({"u", connection_id_of(1, 1, 1)});
  auto fresh = one.log_in(phone_at(1, 2, "v"), 0);
  for (std::size_t i = 0; i < presence_feed::waiting_max; ++i)
    one.kick({}, 0);
  one.confirm(2);
  EXPECT_LT(one.confirmed(), fresh);
  EXPECT_EQ(pass(), 1);
  EXPECT_GT(one.confirmed(), fresh);
  ASSERT_EQ(known(), 1U);
  EXPECT_EQ(two.others().page({}, 1)[0].uid, "v");
}

TEST_F(presence_state_test, uses_old_rows_until_the_new_list_arrives) {
  link();
  one.log_in(phone_at(1, 1), 0);
  pass();
  disconnect();
  EXPECT_EQ(known(), 0U);
  two.sweep(remote_rows::away_ms_max - 1, 10);
  link();
  EXPECT_EQ(known(), 1U);
  disconnect();
  link(2);
  EXPECT_EQ(known(), 0U) << "another process";
}

TEST_F(presence_state_test, frees_expired_rows_gradually) {
  link();
  for (std::uint64_t i = 1; i <= 3; ++i)
    one.log_in(phone_at(1, i), 0);
  pass();
  disconnect();
  two.sweep(remote_rows::away_ms_max, 2);
  link();
  EXPECT_EQ(known(), 0U);
  EXPECT_EQ(two.others().size(), 1U);
  two.sweep(remote_rows::away_ms_max, 2);
  EXPECT_EQ(two.others().size(), 0U);
}

TEST_F(presence_state_test, kicks_older_sessions_as_a_single_node_does) {
  auto desktop = phone_at(2, 3);
  desktop.device.flag = 2;
  for (auto& x : {phone_at(2, 1), phone_at(2, 2), desktop, phone_at(2, 4, "v")})
    two.log_in(x, 1);
  two.log_in(phone_at(2, 5), 3);
  one.log_in(phone_at(1, 1), 2);
  link();
  pass();
  ASSERT_EQ(kicks.size(), 2U);
  EXPECT_EQ(kicks[0].why, wire::reason::unknown) << "the same device";
  EXPECT_EQ(kicks[1].why, wire::reason::connect_kick);
  EXPECT_EQ(kicks[1].connection, connection_id_of(2, 1, 2));
}

TEST_F(presence_state_test, late_kick_does_not_affect_newer_logins) {
  link();
  two.log_in(phone_at(2, 1), 1);
  one.kick({.uid = "u", .flag = 0, .text = "go"}, 2);
  two.log_in(phone_at(2, 2), 3);
  pass();
  ASSERT_EQ(kicks.size(), 1U);
  EXPECT_EQ(kicks[0].connection, connection_id_of(2, 1, 1));
  one.kick({"u", connection_id_of(2, 1, 2)}, 2);
  pass();
  EXPECT_EQ(kicks.size(), 2U) << "unless it is named";
}

TEST_F(presence_state_test, ignores_changes_for_sessions_of_other_nodes) {
  link();
  presence_gone gone{"u", connection_id_of(3, 1, 1)};
  EXPECT_EQ(two.apply_update(1, {.changes = {phone_at(3, 1), gone}}).dropped,
            2U);
  EXPECT_EQ(two.others().size(), 0U);
}

TEST(remote_rows_test, rejects_new_rows_above_the_limit) {
  remote_rows aut{1};
  EXPECT_TRUE(aut.add("u", phone_at(1, 1).device));
  EXPECT_FALSE(aut.add("u", phone_at(1, 2).device));
  EXPECT_TRUE(aut.add("u", phone_at(1, 1).device));
}

TEST(presence_update_test, keeps_that_a_device_has_no_level) {
  presence_update x{true, false, 7, {presence_row{"u", {3, 2}, 4, 5}}};
  std::get<presence_row>(x.changes[0]).device.without_level = true;
  EXPECT_EQ(decode_presence(encode_presence(x)), x);
}

TEST(presence_update_test, sends_no_device_id_to_the_last_release) {
  presence_update x{.changes = {presence_row{"u", {3, 2}, 4, 5, "device"}}};
  EXPECT_EQ(decode_presence(encode_presence(x)), x);
  drop_device_ids(x);
  EXPECT_EQ(encode_presence(x),
            encode_presence({.changes = {presence_row{"u", {3, 2}, 4, 5}}}));
}

TEST(presence_update_test, has_a_stable_encoding_and_rejects_truncation) {
  using namespace std::string_view_literals;
  auto bytes = encode_presence(
    {true, false, 7, {presence_row{"u", {3, 2, device_level::master}, 4, 5}}});
  EXPECT_EQ(as_text(bytes), "\1\0\7\0\0\0\0\0\0\0"
                            "\0\1\0u\3\0\0\0\0\0\0\0\2\1"
                            "\4\0\0\0\0\0\0\0\5\0\0\0\0\0\0\0"sv);
  for (std::size_t n = 0; n < bytes.size(); ++n)
    EXPECT_EQ(decode_presence(byte_span{bytes}.first(n)).has_value(), n == 10);
}

} // namespace
} // namespace jindou::actors
