#include "messages/metrics/counter.hpp"
#include "tests/support/fake_memory.hpp"
#include "tests/unit/actors/gateway/gateway_fixture.hpp"

#include <gtest/gtest.h>

#include <string>

namespace jindou::test {

namespace {

class gateway_memory_test : public gateway_fixture {
protected:
  gateway_memory_test() {
    options.memory = memory.gate();
    start();
  }

  static unsigned reason_for_send(test_client& client) {
    client.send(send_of(1));
    return std::get<wire::sendack_frame>(client.read().value()).reason;
  }

  fake_memory memory;
};

} // namespace

TEST_F(gateway_memory_test, rejects_sends_and_logins_while_memory_is_low) {
  test_client ann{server->tcp_address()};
  ann.login("ann");
  memory.use(fake_memory::high_mib);
  EXPECT_EQ(reason_for_send(ann), 22U);
  ann.send(wire::ping_frame{});
  EXPECT_TRUE(std::holds_alternative<wire::pong_frame>(ann.read().value()));
  test_client ben{server->tcp_address()};
  ben.send(connect_of("ben"));
  ben.read_all();
  EXPECT_EQ(session_of("ben"), nullptr);
  EXPECT_EQ(count(counter::memory_rejections), 2U);
  memory.use(0);
  EXPECT_EQ(reason_for_send(ann), 1U);
}

TEST_F(gateway_memory_test, closes_who_holds_a_buffer_when_memory_is_critical) {
  test_client ann{server->tcp_address()};
  test_client ben{server->tcp_address()};
  ann.login("ann");
  ben.login("ben");
  memory.use(fake_memory::critical_mib);
  auto frame = bytes_of(send_of(1, std::string(20'000, 'x')));
  ben.send(byte_span{frame}.first(10'000));
  EXPECT_FALSE(ben.read());
  EXPECT_FALSE(test_client{server->tcp_address()}.read());
  EXPECT_EQ(count(counter::memory_rejections), 2U);
  EXPECT_EQ(reason_for_send(ann), 22U);
}

} // namespace jindou::test
