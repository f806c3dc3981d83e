#include "actors/http/api/guards/tokenless_guard.hpp"

#include <gtest/gtest.h>

#include <memory>
#include <string>

using namespace jindou;
using namespace jindou::actors::http;

namespace {

struct tokenless_guard_test : testing::Test {
  /// Returns the objection, or "".
  std::string objection(browser_request x, std::string_view method = "POST",
                        std::string_view user_agent = {}) const {
    if (x.client.empty())
      x.client = "127.0.0.1";
    http_request request;
    request.method = method;
    request.user_agent = user_agent;
    request.browser = std::make_shared<browser_request>(std::move(x));
    return tokenless_guard{config}.objection_to(request).value_or("");
  }

  option_values config;
};

} // namespace

TEST_F(tokenless_guard_test, accepts_private_and_listed_addresses) {
  for (const auto* x : {"127.0.0.1", "::1", "10.1.2.3", "172.31.0.9", "fd00::7",
                        "100.64.0.1", "::ffff:192.168.0.2", "fe80::1%1"})
    EXPECT_EQ(objection({.client = x}), "") << x;
  for (const auto* x : {"203.0.113.7", "172.32.0.1", "::ffff:203.0.113.7",
                        "2001:db8::1", "an unknown client of 10.0.0.1"})
    EXPECT_NE(objection({.client = x}).find("http.allowed-networks"),
              std::string::npos)
      << x;
  config.http.allowed_networks = "203.0.113.0/24";
  EXPECT_EQ(objection({.client = "203.0.113.7"}), "");
  EXPECT_NE(objection({.client = "198.51.100.7"}), "");
}

TEST_F(tokenless_guard_test, rejects_pages_of_other_origins) {
  for (const auto* x : {"https://evil.example", "null", "http://10.0.0.1:80"})
    EXPECT_NE(objection({.host = "10.0.0.1:5001", .origin = x}), "") << x;
  EXPECT_NE(objection({.host = "localhost", .fetch_site = "cross-site"}, "GET"),
            "");
  EXPECT_EQ(objection({.host = "10.0.0.1:1", .origin = "http://10.0.0.1:1"}),
            "");
}

TEST_F(tokenless_guard_test, rejects_a_browser_with_an_unlisted_domain) {
  const browser_request get{.host = "im.example:5001"};
  const browser_request post{.host = "im.example:5001",
                             .origin = "http://im.example:5001"};
  EXPECT_NE(objection(post), "");
  EXPECT_NE(objection(get, "GET", "Mozilla/5.0"), "");
  config.console.hosts = "im.example";
  EXPECT_EQ(objection(post), "");
  EXPECT_EQ(objection(get, "GET", "Mozilla/5.0"), "");
}

TEST_F(tokenless_guard_test, accepts_a_back_end_with_any_host_name) {
  EXPECT_EQ(objection({.host = "im.example"}, "GET", "Go-http-client/1.1"), "");
  EXPECT_EQ(objection({.host = "im.example"}, "POST", "Mozilla/5.0"), "");
  EXPECT_EQ(objection({.host = "wukongim:5001"}, "GET", "Mozilla/5.0"), "");
}
