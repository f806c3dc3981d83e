#include "configs/src/parsers/public_url.hpp"

#include <gtest/gtest.h>

#include <utility>

namespace jindou::configs {
namespace {

std::string canonical_or_error(std::string_view text) {
  const auto url = parse_public_url(text);
  return url ? to_string(*url) : "error: " + url.error();
}

TEST(public_url_test, accepts_what_people_type) {
  const std::pair<const char*, const char*> cases[]{
    {"https://chat.example.com", "https://chat.example.com"},
    {" HTTPS://Chat.Example.COM/ ", "https://chat.example.com"},
    {"https://chat.example.com.:443//", "https://chat.example.com"},
    {"https://chat.example.com:80", "https://chat.example.com:80"},
    {"http://localhost:80/", "http://localhost"},
    {"http://10.0.0.1:05002", "http://10.0.0.1:5002"},
    {"https://example.com:8443/My/chat-1/",
     "https://example.com:8443/My/chat-1"},
    {"https://[2001:DB8:0::1]:8443", "https://[2001:db8::1]:8443"},
    {"http://[::1]/", "http://[::1]"},
    {"https://xn--bcher-kva.example", "https://xn--bcher-kva.example"},
  };
  for (const auto& [typed, canonical] : cases) {
    EXPECT_EQ(canonical_or_error(typed), canonical);
    EXPECT_EQ(canonical_or_error(canonical), canonical);
  }
}

TEST(public_url_test, gives_the_parts) {
  const auto url = *parse_public_url("https://Example.com:8443/chat/");
  EXPECT_TRUE(url.tls);
  EXPECT_EQ(url.host, "example.com");
  EXPECT_EQ(url.port, 8443);
  EXPECT_EQ(url.path, "/chat");
  EXPECT_EQ(url.authority(), "example.com:8443");
  EXPECT_EQ(url.origin(), "https://example.com:8443");
  EXPECT_EQ(parse_public_url("http://example.com")->port, 80);
}

TEST(public_url_test, knows_the_hosts_of_this_machine) {
  for (const std::string x : {"localhost", "a.localhost", "127.0.0.2", "[::1]"})
    EXPECT_TRUE(parse_public_url("http://" + x)->is_local()) << x;
  for (const std::string x : {"mylocalhost", "127.example.com", "10.0.0.1"})
    EXPECT_FALSE(parse_public_url("http://" + x)->is_local()) << x;
}

TEST(public_url_test, shows_the_right_form_of_a_bare_host_name) {
  const std::pair<const char*, const char*> cases[]{
    {"Chat.Example.org", "Write https://chat.example.org"},
    {"example.org:8443/chat/", "Write https://example.org:8443/chat"},
    {"wss://example.org", "Write https://example.org"},
    {"localhost:5002", "Write http://localhost:5002"},
    {"https:/example.org", "as in https://chat.example.com"},
  };
  for (const auto& [typed, end] : cases) {
    const auto text = canonical_or_error(typed);
    EXPECT_TRUE(text.starts_with("error: ") && text.ends_with(end)) << text;
  }
}

TEST(public_url_test, rejects_what_is_invalid_or_unsafe_in_a_page) {
  for (const std::string rest :
       {"",       "/chat", "a..b", ".a",         "a:",      "a:0",   "a:65536",
        "a:1:2",  "a b",   "::1",  "[::1",       "[1]",     "[]",    "[::1]x",
        "a\"b",   "a,b",   "a\\b", "a/<b>",      "a/b c",   "a/b;c", "a/%2e",
        "a/../b", "a/b/.", "a//b", "a/\xc3\xa4", "a/b\r\nc"})
    EXPECT_FALSE(parse_public_url("https://" + rest)) << rest;
  EXPECT_FALSE(parse_public_url("https://a/" + std::string(191, 'b')));
  EXPECT_NE(canonical_or_error("https://b\xc3\xbc.example").find("xn--"),
            std::string::npos);
}

TEST(public_url_test, never_repeats_a_password_or_a_query) {
  for (const auto* x : {"https://me:pass@a", "me:pass@a", "https://a/?pass",
                        "a?pass", "https://a/#pass"}) {
    EXPECT_FALSE(parse_public_url(x)) << x;
    EXPECT_EQ(canonical_or_error(x).find("pass"), std::string::npos) << x;
  }
}

} // namespace
} // namespace jindou::configs
