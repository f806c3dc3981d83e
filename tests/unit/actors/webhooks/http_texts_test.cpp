#include "actors/http/webhooks/client/destinations.hpp"
#include "actors/http/webhooks/client/response_reader.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::webhooks {

TEST(url_test, reads_what_operators_write) {
  auto x = *parse_url("https://me:p%40s%@[::1]:8443?a=b@c#d");
  EXPECT_EQ(x.origin(), "https://[::1]:8443");
  EXPECT_EQ(x.host, "::1");
  EXPECT_EQ(x.target, "/?a=b@c");
  EXPECT_EQ(x.credentials, "me:p@s%");
  EXPECT_EQ(parse_url("http://tgo_api/a")->origin(), "http://tgo_api:80");
  EXPECT_EQ(parse_url("https://[::1]")->port, 443);
  for (auto wrong :
       {"", "h:6979", "ftp://h", "http://", "http://h:0",
        "http://h:", "http://h:65536", "http://::1", "http://h/a\r\nB: c"})
    EXPECT_FALSE(parse_url(wrong)) << wrong;
}

TEST(destinations_test, has_the_events_in_focus_and_names_what_is_wrong) {
  option_values x;
  EXPECT_TRUE(destinations::of(x)->empty());
  x.webhook.http_addr = x.webhook.agent_http_addr = "http://h/?key=1";
  EXPECT_EQ(destinations::of(x)->urls[index_of(hook::agent)]->target,
            "/?key=1&event=msg.notify");
  x.webhook.focus_events = "msg.stream, msg.offline";
  EXPECT_TRUE(destinations::of(x)->has(hook::offline));
  EXPECT_FALSE(destinations::of(x)->has(hook::notify));
  EXPECT_FALSE(destinations::of(x)->has(hook::agent));
  x.datasource.addr = "me:secret@h";
  EXPECT_EQ(destinations::of(x).error(),
            "datasource.addr must begin with http:// or https://");
  x.webhook.focus_events = "msg.ofline";
  EXPECT_TRUE(destinations::of(x).error().starts_with("webhook.focus-events"));
}

TEST(destinations_test, shows_the_password_of_the_proxy_to_the_proxy_alone) {
  destinations x;
  x.proxy = *parse_url("http://a:b@p:3128");
  auto plain = *parse_url("http://h/x");
  auto secure = *parse_url("https://c:d@h/x");
  EXPECT_EQ(x.post_head(plain, "[]", 0),
            "POST http://h/x HTTP/1.1\r\nHost: h\r\nUser-Agent: jindou\r\n"
            "Content-Type: application/json\r\nContent-Length: 2\r\n"
            "Proxy-Authorization: Basic YTpi\r\n\r\n");
  EXPECT_EQ(x.tunnel_head(plain), "");
  EXPECT_EQ(x.tunnel_head(secure), "CONNECT h:443 HTTP/1.1\r\nHost: h:443\r\n"
                                   "Proxy-Authorization: Basic YTpi\r\n\r\n");
  EXPECT_TRUE(x.post_head(secure, "[]", 0)
                .ends_with("Length: 2\r\nAuthorization: Basic Yzpk\r\n\r\n"));
}

namespace {

/// Parses `text` in chunks of `piece` bytes. Returns the status, the body or
/// the failure, and "kept" if the connection can be reused.
std::string outcome_of(std::string_view text, std::size_t piece) {
  response_reader reader;
  while (!text.empty() && !reader.take(text.substr(0, piece)))
    text.remove_prefix(std::min(piece, text.size()));
  auto x = reader.finish();
  return std::to_string(x.status) + ' ' + x.body + x.failure
         + (reader.keeps_alive() ? " kept" : "");
}

} // namespace

TEST(response_reader_test, reads_every_framing_in_pieces_of_any_size) {
  const std::string ok = "HTTP/1.1 200 OK\r\n";
  const std::pair<std::string, std::string> rows[]
    = {{ok + "Content-Length: 2\r\n\r\nab", "200 ab kept"},
       {ok + "Content-Length: 3\r\n\r\nab", "200 "},
       {ok + "Connection: close\r\nContent-Length: 0\r\n\r\n", "200 "},
       {ok + "Transfer-Encoding: chunked\r\n\r\n1\r\na\r\n1\r\nb\r\n0\r\n\r\n",
        "200 ab kept"},
       {ok + "Transfer-Encoding: chunked\r\n\r\n0\r\n\r\n", "200  kept"},
       {"HTTP/1.0 500 Oh\r\n\r\nab", "500 ab"},
       {"HTTP/1.1 103 Hints\r\n\r\nHTTP/1.1 204 \r\n\r\n", "204  kept"},
       {ok, "0 the answer is not HTTP"},
       {"SSH-2.0-OpenSSH\r\n\r\n", "0 the answer is not HTTP"},
       {"", "0 closed without an answer"}};
  for (auto& [text, outcome] : rows)
    for (auto piece : {1U, 7U, 1'000U})
      EXPECT_EQ(outcome_of(text, piece), outcome) << text << piece;
  EXPECT_EQ(outcome_of(rows[0].first + ok, 1'000), "200 ab");
}

TEST(response_reader_test, stops_reading_an_endless_response) {
  std::string filler(response_reader::body_bytes_max + 1, 'a');
  for (auto begin : {"X: ", "\r\n", "Transfer-Encoding: chunked\r\n\r\n1;"}) {
    response_reader reader;
    EXPECT_FALSE(reader.take(std::string{"HTTP/1.1 200 OK\r\n"} + begin));
    EXPECT_TRUE(reader.take(filler)) << begin;
    EXPECT_EQ(reader.finish().body, "");
  }
}

} // namespace jindou::actors::webhooks
