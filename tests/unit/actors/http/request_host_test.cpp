#include "actors/http/api/node/request_host.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/unit/actors/http/http_fixture.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::http {
namespace {

TEST(request_host_test, replaces_the_host_and_keeps_the_port) {
  EXPECT_EQ(with_request_host("10.0.0.5:5100", "im.example.com:5001"),
            "im.example.com:5100");
  EXPECT_EQ(with_request_host("ws://[fd00::5]:5200", "im"), "ws://im:5200");
  EXPECT_EQ(with_request_host("ws://a:5200", "[::1]:5001"), "ws://[::1]:5200");
  EXPECT_EQ(with_request_host("a:5100", "[::1]"), "[::1]:5100");
}

TEST(request_host_test, ignores_a_header_that_is_no_host) {
  for (const auto* header : {"", ":5001", "a/b", "u@a:1", "::1", "[]", "a b"})
    EXPECT_EQ(with_request_host("ws://a:5200", header), "ws://a:5200")
      << header;
}

class route_host_test : public test::http_fixture {};

TEST_F(route_host_test, follows_the_request_only_for_an_open_listener_of_v3) {
  options.addresses.tcp = "10.0.0.5:5100";
  options.addresses.ws = "ws://127.0.0.1:5200";
  jindou::test::edit(options.config)->gateway.tcp_addr = "0.0.0.0:5100";
  EXPECT_TRUE(get("/route").body.contains("10.0.0.5:5100"));
  jindou::test::edit(options.config)->node.v3_rules = true;
  EXPECT_TRUE(get("/route").body.contains(
    R"("tcp_addr":"here:5100","ws_addr":"ws://127.0.0.1:5200")"));
  jindou::test::edit(options.config)->gateway.external_ip = "10.0.0.5";
  EXPECT_TRUE(get("/route").body.contains("10.0.0.5:5100"));
}

TEST_F(route_host_test, gives_no_own_address_for_another_node) {
  options.own_id = 2;
  EXPECT_EQ(get("/route?node_id=2").status, 200U);
  EXPECT_EQ(get("/route?nodeID=3").status, 400U);
  EXPECT_EQ(post("/route/batch?node_id=3", "[]").status, 400U);
}

} // namespace
} // namespace jindou::actors::http
