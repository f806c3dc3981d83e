#include "actors/http/api/console/browser_checks.hpp"
#include "actors/http/api/console/console_sessions.hpp"
#include "actors/http/api/console/login_limit.hpp"

#include <gtest/gtest.h>

#include <string>

namespace jindou::actors::http {

namespace {

void fail_logins(login_limit& limit, const std::string& client, int count) {
  for (int i = 0; i < count; ++i) {
    EXPECT_EQ(limit.wait_ms(client, 0), 0);
    limit.note_failure(client, 0);
  }
}

} // namespace

TEST(browser_checks_test, allows_only_known_hosts) {
  const allowed_hosts hosts{"Ops.Example:443, fd00:0::7 ,,[fd00::8]"};
  for (const auto* host :
       {"localhost", "LOCALHOST:5300", "127.0.0.1:1", "[::1]:5300", "[::1]",
        "10.0.0.5:5300", "ops.example", "[fd00::7]:80", "[fd00::8]"})
    EXPECT_TRUE(hosts.allows({.host = host, .local = "::ffff:10.0.0.5"}))
      << host;
  for (const auto* host :
       {"", ":", ":80", "[]", "evil.example", "localhost.evil.example",
        "127.0.0.1.evil.example", "a.ops.example", "10.0.0.6", "0.0.0.0",
        "localhost:80@evil.example", "localhost:123456", "[fd00::9]:7"})
    EXPECT_FALSE(hosts.allows({.host = host, .local = "10.0.0.5"})) << host;
}

TEST(browser_checks_test, takes_another_port_for_another_origin) {
  EXPECT_FALSE(is_cross_site({.host = "a:1"}));
  EXPECT_FALSE(is_cross_site({.host = "A:1", .origin = "https://a:1"}));
  for (const auto* origin : {"http://a:2", "http://a", "http://a:11", "null"})
    EXPECT_TRUE(is_cross_site({.host = "a:1", .origin = origin})) << origin;
}

TEST(browser_checks_test, prefers_what_the_browser_says_of_the_site) {
  EXPECT_FALSE(is_cross_site(
    {.host = "127.0.0.1", .origin = "https://a", .fetch_site = "same-origin"}));
  EXPECT_TRUE(is_cross_site(
    {.host = "a", .origin = "http://a", .fetch_site = "cross-site"}));
}

TEST(browser_checks_test, finds_only_the_cookie_of_its_port) {
  const auto* all = "xjindou_session53=a; jindou_session5311=b;"
                    "jindou_session53=c; jindou_session=d";
  EXPECT_EQ(session_cookie({.host = "h:53", .cookie = all}), "c");
  EXPECT_EQ(session_cookie({.host = "[::1]:5311", .cookie = all}), "b");
  EXPECT_EQ(session_cookie({.host = "[::1]", .cookie = all}), "d");
  EXPECT_EQ(session_cookie({.host = "h:5", .cookie = all}), "");
}

TEST(browser_checks_test, reads_the_other_headers) {
  EXPECT_TRUE(has_json_body({.content_type = "Application/JSON; charset=x"}));
  EXPECT_FALSE(has_json_body({.content_type = "text/plain;application/json"}));
  EXPECT_EQ(bearer_secret({.authorization = "bearer  a b"}), "a b");
  EXPECT_EQ(bearer_secret({.authorization = "Basic a"}), "");
  EXPECT_TRUE(came_over_tls({.forwarded_proto = "https"}));
  EXPECT_FALSE(came_over_tls({.origin = "http://a"}));
}

TEST(login_limit_test, allows_a_burst_and_then_one_attempt_per_interval) {
  login_limit limit;
  fail_logins(limit, "10.0.0.1", 10);
  EXPECT_EQ(limit.wait_ms("10.0.0.1", 1), 5'999);
  EXPECT_EQ(limit.wait_ms("10.0.0.1", 6'000), 0);
  limit.note_failure("10.0.0.1", 6'000);
  EXPECT_EQ(limit.wait_ms("::ffff:10.0.0.1", 6'000), 6'000);
  EXPECT_EQ(limit.wait_ms("::ffff:10.0.0.2", 6'000), 0);
}

TEST(login_limit_test, counts_an_ipv6_network_as_one_client) {
  login_limit limit;
  fail_logins(limit, "fd00::1", 10);
  EXPECT_GT(limit.wait_ms("fd00::ffff:0:0:2", 0), 0);
  EXPECT_EQ(limit.wait_ms("fd00:0:0:1::1", 0), 0);
}

TEST(login_limit_test, keeps_a_blocked_client_when_the_table_is_full) {
  login_limit limit;
  fail_logins(limit, "10.0.0.1", 10);
  for (std::size_t i = 0; i < login_limit::clients_max + 5; ++i)
    limit.note_failure("client " + std::to_string(i), 0);
  EXPECT_EQ(limit.size(), login_limit::clients_max);
  // This exempts it from the total limit.
  limit.note_success("10.0.0.1");
  EXPECT_GT(limit.wait_ms("10.0.0.1", 0), 0);
}

TEST(login_limit_test, limits_all_clients_together_but_not_the_known_ones) {
  login_limit limit;
  limit.note_success("10.0.0.1");
  for (std::int64_t i = 0; i < login_limit::total_burst; ++i)
    fail_logins(limit, "client " + std::to_string(i), 1);
  EXPECT_EQ(limit.wait_ms("10.0.0.2", 0), login_limit::total_interval_ms);
  for (const auto* known : {"10.0.0.1", "127.0.0.1", "::1"}) {
    fail_logins(limit, known, 10);
    EXPECT_EQ(limit.wait_ms(known, 0), login_limit::interval_ms);
  }
  EXPECT_EQ(limit.wait_ms("10.0.0.2", login_limit::total_interval_ms), 0);
}

TEST(console_sessions_test, ends_a_session_at_its_time_or_its_logout) {
  console_sessions all;
  all.add({.id = "aa", .ends_ms = 100});
  all.add({.id = "bb", .ends_ms = 100});
  EXPECT_NE(all.find("aa", 99), nullptr);
  EXPECT_EQ(all.find("aa", 100), nullptr);
  EXPECT_EQ(all.find("a", 0), nullptr);
  EXPECT_EQ(all.find("", 0), nullptr);
  all.remove("aa");
  EXPECT_EQ(all.find("aa", 0), nullptr);
  EXPECT_NE(all.find("bb", 0), nullptr);
}

TEST(console_sessions_test, replaces_the_oldest_session_of_the_same_role) {
  console_sessions all;
  all.add({.id = "operator", .role = console_role::operate, .ends_ms = 1});
  for (std::size_t i = 0; i <= console_sessions::per_role_max; ++i)
    all.add({.id = std::to_string(i), .ends_ms = 1});
  EXPECT_NE(all.find("operator", 0), nullptr);
  EXPECT_EQ(all.find("0", 0), nullptr);
  EXPECT_NE(all.find("1", 0), nullptr);
}

} // namespace jindou::actors::http
