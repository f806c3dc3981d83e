#include "tests/unit/actors/gateway/gateway_fixture.hpp"

#include <gtest/gtest.h>

#include <variant>

namespace jindou::test {

using late_connack_test = gateway_fixture;

TEST_F(late_connack_test, is_sent_before_an_earlier_kick) {
  start();
  on_batch = [this](const user_delivery_ptr& x) {
    if (x->content.uid != "late")
      return answer(x);
    session_identity who;
    who.uid = "late";
    who.version = wire::latest_version;
    x->content.from->establish(who);
    x->content.from->close(wire::reason::connect_kick, "", patience);
    x->answer(errc::none);
  };
  test_client late{server->tcp_address()};
  late.send(connect_of("late"));
  session_ptr to;
  wait_until([&] {
    to = batches.empty() ? nullptr : batches.front()->content.from;
    return to != nullptr;
  });
  // Two more logins make sure that the session's I/O thread has processed the
  // kick.
  for (auto* uid : {"a", "b"})
    test_client{server->tcp_address()}.login(uid);
  to->welcome(
    actors::encoded_frame(*to->identity(), false, wire::connack_frame{}));
  auto next = [&] { return late.read().value_or(wire::pong_frame{}); };
  EXPECT_TRUE(std::holds_alternative<wire::connack_frame>(next()));
  EXPECT_TRUE(std::holds_alternative<wire::disconnect_frame>(next()));
}

} // namespace jindou::test
