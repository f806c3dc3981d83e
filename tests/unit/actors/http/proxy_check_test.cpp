#include "actors/http/server/public/proxy_check.hpp"

#include <gtest/gtest.h>

#include <vector>

namespace jindou::actors::http {

namespace {

class proxy_check_test : public ::testing::Test {
protected:
  using mistakes = std::vector<proxy_mistake>;
  using enum proxy_mistake;
  using enum request_route::peer_kind;

  proxy_check make() const {
    return {*parse_bucket_url(url), port, has_tls};
  }

  mistakes found() const {
    return make().check(request, 0);
  }

  std::string_view url = "https://example.com/chat";
  std::uint16_t port = 5002;
  bool has_tls = false;
  request_route request{.host = "example.com", .names_client = true};
};

} // namespace

TEST_F(proxy_check_test, accepts_each_spelling_of_the_host) {
  for (const auto* host : {"example.com", "Example.COM", "example.com:443"}) {
    request.host = host;
    EXPECT_EQ(found(), mistakes{}) << host;
  }
  url = "https://example.com:8443";
  for (const auto* host : {"example.com:8443", "example.com"}) {
    request.host = host;
    EXPECT_EQ(found(), mistakes{}) << host;
  }
}

TEST_F(proxy_check_test, finds_another_host) {
  for (const auto* host : {"www.example.com", "example.com:8443", "", "a\nb",
                           "example.com/x", "127.0.0.1:5002", "[::1]"}) {
    request.host = host;
    EXPECT_EQ(found(), mistakes{other_host}) << host;
  }
}

TEST_F(proxy_check_test, finds_a_dropped_upgrade) {
  request.lacks_upgrade = true;
  EXPECT_EQ(found(), mistakes{no_upgrade});
}

TEST_F(proxy_check_test, finds_a_dropped_address) {
  request.names_client = false;
  EXPECT_EQ(found(), mistakes{no_address});
}

TEST_F(proxy_check_test, tells_a_local_tool_from_a_proxy_without_headers) {
  request = {.host = "127.0.0.1:5002"};
  EXPECT_EQ(found(), mistakes{other_host});
  request.origin = "https://example.com";
  EXPECT_EQ(found(), (mistakes{no_address, other_host}));
  request = {.host = "127.0.0.1:5002", .is_http_10 = true};
  EXPECT_EQ(found(), (mistakes{no_address, other_host}));
}

TEST_F(proxy_check_test, finds_a_proxy_that_is_not_trusted) {
  for (const auto peer : {private_network, internet})
    for (const auto names_client : {true, false}) {
      request.peer = peer;
      request.names_client = names_client;
      EXPECT_EQ(found(), mistakes{not_trusted});
    }
}

TEST_F(proxy_check_test, expects_no_proxy_in_a_local_trial) {
  url = "http://localhost:5002";
  for (const auto* host : {"localhost:5002", "127.0.0.1:5002", "[::1]:5002"}) {
    request = {.host = host};
    EXPECT_EQ(found(), mistakes{}) << host;
  }
  url = "http://localhost:8080"; // The port of a container.
  request = {.peer = private_network, .host = "localhost:8080"};
  EXPECT_EQ(found(), mistakes{});
}

TEST_F(proxy_check_test, ignores_the_proxies_of_users_with_its_own_tls) {
  has_tls = true;
  port = 443;
  request.peer = internet;
  request.lacks_upgrade = true;
  EXPECT_EQ(found(), mistakes{});
}

TEST_F(proxy_check_test, reports_each_kind_once_a_day) {
  auto x = make();
  request.host = "a.example";
  EXPECT_EQ(x.check(request, 0), mistakes{other_host});
  request.host = "b.example";
  request.lacks_upgrade = true;
  EXPECT_EQ(x.check(request, 1), mistakes{no_upgrade});
  EXPECT_EQ(x.check(request, proxy_check::repeat_ms - 1), mistakes{});
  EXPECT_EQ(x.check(request, proxy_check::repeat_ms), mistakes{other_host});
}

} // namespace jindou::actors::http
