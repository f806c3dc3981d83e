#include "actors/basics/net/websocket/websocket_handshake.hpp"
#include "actors/gateway/client_input.hpp"
#include "actors/gateway/send_window.hpp"
#include "messages/rate_limits.hpp"
#include "tests/unit/actors/gateway/gateway_fixture.hpp"

#include <gtest/gtest.h>

#include <string>

namespace jindou::test {

TEST(client_input_test, keeps_the_bytes_after_the_connect) {
  actors::client_input x;
  auto bytes = bytes_of(connect_of("u")) + bytes_of(send_of(1));
  x.add(std::span{bytes}.first(3), 0);
  EXPECT_FALSE(x.parse_connect(true).connect);
  x.add(std::span{bytes}.subspan(3), 0);
  EXPECT_TRUE(x.parse_connect(true).connect);
  EXPECT_EQ(x.parse(wire::latest_version, 9, 0, 0).cut.sends, 1U);
}

TEST(client_input_test, does_not_treat_one_large_message_as_a_backlog) {
  actors::client_input x;
  auto bytes = bytes_of(send_of(1, std::string(9'000, 'x')));
  x.add(bytes, 0);
  EXPECT_FALSE(x.is_backlog(wire::latest_version));
  x.add(bytes, 0);
  EXPECT_TRUE(x.is_backlog(wire::latest_version));
}

TEST(client_input_test, limits_pings_per_second) {
  actors::client_input x;
  auto ping_at = [&x](std::int64_t now_ms) {
    auto bytes = bytes_of(wire::ping_frame{});
    x.add(bytes, now_ms);
    return x.parse(wire::latest_version, 0, 0, now_ms).violation;
  };
  for (auto now_ms : {999, 1'000})
    for (std::size_t i = 0; i < rate_limits::idle_frames.amount; ++i)
      ASSERT_EQ(ping_at(now_ms), "");
  EXPECT_EQ(ping_at(1'999), "too many PINGs");
}

TEST(send_window_test, returns_at_most_its_share_of_the_shared_window) {
  actors::send_window x;
  x.add(2, false);
  x.add(3, true);
  EXPECT_TRUE(x.wait_for(1));
  EXPECT_EQ(x.answer(2), 2U);
  EXPECT_FALSE(x.has_waited_enough());
  EXPECT_EQ(x.answer(9), 1U);
  EXPECT_TRUE(x.has_waited_enough());
  EXPECT_FALSE(x.wait_for(0));
  EXPECT_FALSE(x.is_waiting());
}

TEST(upgrade_target_test, matches_only_whole_parameter_names) {
  for (auto* x : {"/?demo", "/a?demo=1", "/?a=1&demo&b"})
    EXPECT_TRUE(actors::websocket::has_parameter(x, "demo")) << x;
  for (auto* x : {"", "/demo", "/a&demo", "/?", "/?demos", "/?a=demo&"})
    EXPECT_FALSE(actors::websocket::has_parameter(x, "demo")) << x;
}

} // namespace jindou::test
