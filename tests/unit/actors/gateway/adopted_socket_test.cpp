#include "actors/basics/net/websocket/upgraded_socket.hpp"
#include "messages/metrics/counter.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/unit/actors/gateway/gateway_fixture.hpp"

#include <gtest/gtest.h>

#include <array>
#include <string>
#include <sys/socket.h>

namespace jindou::test {

namespace {

/// Plays the public port, which passes a socket with its login to the gateway.
class adopted_socket_test : public gateway_fixture {
protected:
  bool pass_socket() {
    std::array<int, 2> ends{};
    EXPECT_EQ(::socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()), 0);
    client_end = actors::descriptor{ends[0]};
    actors::upgraded_socket x;
    x.socket = actors::descriptor{ends[1]};
    x.upgrade = actors::websocket::read_handshake(upgrade_request());
    x.upgrade.taken = 0;
    // A text frame whose mask is zero.
    const std::string text
      = R"({"id":"c","method":"connect","params":{"uid":"j"}})";
    const auto frame
      = std::string{'\x81', static_cast<char>(0x80 | text.size())}
        + std::string(4, '\0') + text;
    const auto bytes = as_bytes(frame);
    x.early.assign(bytes.begin(), bytes.end());
    return server->adopt(std::move(x));
  }

  std::string read_until_closed() const {
    std::string res;
    for (char x = 0; ::read(client_end.get(), &x, 1) == 1;)
      res += x;
    return res;
  }

  actors::descriptor client_end;
};

} // namespace

TEST_F(adopted_socket_test, waits_for_its_login_like_any_other) {
  edit(options.config)->gateway.login_window = 0;
  edit(options.config)->gateway.connect_timeout = std::chrono::milliseconds{40};
  start();
  EXPECT_TRUE(pass_socket());
  const auto got = read_until_closed();
  EXPECT_TRUE(got.starts_with("HTTP/1.1 101 "));
  EXPECT_NE(got.find(R"("id":"c")"), std::string::npos);
  EXPECT_EQ(count(counter::logins_shed), 1U);
}

TEST_F(adopted_socket_test, counts_toward_the_limit_of_open_files) {
  options.files_max = 1;
  start();
  test_client first{server->tcp_address()};
  first.login("first");
  EXPECT_FALSE(pass_socket());
  EXPECT_EQ(read_until_closed(), "");
  EXPECT_EQ(count(counter::connections_refused), 1U);
}

TEST_F(adopted_socket_test, is_closed_when_the_node_stops) {
  start();
  server->stop_accepting();
  pass_socket();
  EXPECT_EQ(read_until_closed(), "");
  EXPECT_EQ(count(counter::connections_accepted), 0U);
}

} // namespace jindou::test
