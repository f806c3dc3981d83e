#include "tests/support/caught_lines.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/unit/actors/http/http_fixture.hpp"

#include <chrono>
#include <string>

using namespace jindou;
using namespace jindou::actors::http;
using namespace jindou::actors::http::test;
using namespace std::chrono_literals;

namespace {

class http_listener_test : public http_fixture {
protected:
  static std::string batch(std::string_view fields, std::string_view body) {
    std::string out = "POST /route/batch HTTP/1.1\r\nHost: x\r\n"
                      "token: secret\r\n";
    return out.append(fields).append("\r\n").append(body);
  }

  /// Whom the log of a fresh server names when it refuses `request`.
  std::string blamed_for(std::string_view request) {
    jindou::test::caught_lines lines;
    raw(request);
    listener.reset();
    auto line = lines.with("[http-refused] ").at(0);
    line.erase(line.find(" was rejected"));
    return line.substr(line.find(' ') + 1);
  }
};

} // namespace

TEST_F(http_listener_test, answers_many_requests_on_one_connection) {
  raw_client client{api()};
  for (int i = 0; i < 5; ++i) {
    client.write(text("GET", "/health", ""));
    auto got = client.read();
    EXPECT_EQ(got.status, 200u);
    EXPECT_EQ(got.body, R"({"status":"ok"})");
  }
}

TEST_F(http_listener_test, answers_pipelined_requests_in_order) {
  raw_client client{api()};
  client.write(text("GET", "/health", "") + text("GET", "/nowhere", "")
               + text("POST", "/route/batch", R"(["a"])"));
  EXPECT_EQ(client.read().status, 200u);
  EXPECT_EQ(client.read().status, 404u);
  EXPECT_NE(client.read().body.find(R"("uids":["a"])"), std::string::npos);
}

TEST_F(http_listener_test, closes_when_the_client_asks_for_it) {
  raw_client client{api()};
  client.write(text("GET", "/health", "", "Connection: close\r\n"));
  EXPECT_EQ(client.read().status, 200u);
  EXPECT_TRUE(client.closed());
}

TEST_F(http_listener_test, speaks_http_1_0) {
  raw_client client{api()};
  for (auto i = 0; i < 2; ++i) {
    client.write("GET /health HTTP/1.0\r\nConnection: keep-alive\r\n\r\n");
    auto got = client.read();
    EXPECT_EQ(got.status, 200u);
    EXPECT_NE(got.head.find("\r\nConnection: keep-alive\r\n"),
              std::string::npos);
  }
  client.write("GET /health HTTP/1.0\r\n\r\n");
  EXPECT_EQ(client.read().status, 200u);
  EXPECT_TRUE(client.closed());
}

TEST_F(http_listener_test, reads_connection_lines_as_one_list) {
  raw_client client{api()};
  client.write(text("GET", "/health", "",
                    "Connection: keep-alive\r\nConnection: x, close\r\n"));
  EXPECT_NE(client.read().head.find("\r\nConnection: close\r\n"),
            std::string::npos);
  EXPECT_TRUE(client.closed());
}

TEST_F(http_listener_test, says_how_long_an_idle_connection_lives) {
  EXPECT_EQ(options.times.idle, 121s);
  EXPECT_NE(get("/health").head.find("\r\nKeep-Alive: timeout=120\r\n"),
            std::string::npos);
}

TEST_F(http_listener_test, overlooks_empty_lines_in_front_of_a_request) {
  options.times.header = 50ms; // does not begin with them
  raw_client client{api()};
  for (auto blank : {"", "\r\n", "\r\n\r\n"}) {
    client.write(blank + text("POST", "/route/batch", R"(["a"])") + "\r\n");
    EXPECT_EQ(client.read().status, 200u);
  }
  client.write("\r");
  client.write("\n" + text("GET", "/health", ""));
  EXPECT_EQ(client.read().status, 200u);
}

TEST_F(http_listener_test, takes_a_whole_url_for_its_path) {
  for (auto target : {"http://here:5001/health", "HTTP://[::1]/health?a=b",
                      "https://x/health"})
    EXPECT_EQ(get(target).status, 200u) << target;
  for (auto target : {"http:///health", "http://", "ftp://x/health", "*"})
    EXPECT_EQ(get(target).status, 400u) << target;
  EXPECT_EQ(raw(text("OPTIONS", "*", "")).status, 204u);
}

TEST_F(http_listener_test, answers_head_as_get_without_the_body) {
  raw_client client{api()};
  for (auto path : {"/health", "/route", "/nowhere"}) {
    client.write(text("GET", path, ""));
    auto whole = client.read();
    client.write(text("HEAD", path, "") + text("GET", "/healthz", ""));
    auto head = client.read_head();
    EXPECT_EQ(head.status, whole.status) << path;
    EXPECT_EQ(head.head, whole.head);
    EXPECT_EQ(client.read().body, R"({"status":"ok"})");
  }
}

TEST_F(http_listener_test, reads_chunked_bodies) {
  auto got = raw(batch("Transfer-Encoding: chunked\r\n",
                       "3\r\n[\"a\r\n2\r\n\"]\r\n0\r\n\r\n"));
  EXPECT_EQ(got.status, 200u);
  EXPECT_NE(got.body.find(R"("uids":["a"])"), std::string::npos);
}

TEST_F(http_listener_test, ended_the_process_at_a_last_chunk_in_pieces) {
  raw_client client{api()};
  for (auto piece : {"GET /health HTTP/1.1\r\nHost: x\r\n"
                     "Transfer-Encoding: chunked\r\n\r\n0\r\n",
                     "\r", "\n"}) {
    client.write(piece);
    EXPECT_EQ(post("/route/batch", "[]").status, 200u); // so it has been read
  }
  EXPECT_EQ(client.read().status, 200u);
}

TEST_F(http_listener_test, answers_expect_continue_before_the_body) {
  raw_client client{api()};
  client.write(batch("Content-Length: 5\r\nExpect: 100-continue\r\n", ""));
  EXPECT_EQ(client.read().status, 100u);
  client.write(R"(["a"])");
  EXPECT_EQ(client.read().status, 200u);
}

TEST_F(http_listener_test, refuses_a_body_beyond_the_limit) {
  jindou::test::edit(options.config)->http.body_bytes_max = 1000;
  auto got = post("/route/batch", std::string(1001, ' '));
  EXPECT_EQ(got.status, 413u);
  EXPECT_EQ(post("/route/batch", "[]" + std::string(998, ' ')).status, 200u);
}

TEST_F(http_listener_test, refuses_a_chunked_body_beyond_the_limit) {
  jindou::test::edit(options.config)->http.body_bytes_max = 1000;
  auto chunk = "3e9\r\n" + std::string(1001, ' ') + "\r\n0\r\n\r\n";
  EXPECT_EQ(raw(batch("Transfer-Encoding: chunked\r\n", chunk)).status, 413u);
}

TEST_F(http_listener_test, refuses_a_header_beyond_the_limit) {
  auto fields = "token: secret\r\nX: " + std::string(20'000, 'x') + "\r\n";
  EXPECT_EQ(raw(text("GET", "/health", "", fields)).status, 431u);
}

TEST_F(http_listener_test, reads_no_body_of_strangers) {
  raw_client client{api()};
  client.write("POST /route/batch HTTP/1.1\r\nHost: x\r\n"
               "Content-Length: 100000\r\n\r\n");
  EXPECT_EQ(client.read().status, 401u);
  EXPECT_TRUE(client.closed());
}

TEST_F(http_listener_test, reads_no_large_body_where_anybody_may_call) {
  for (std::string body : {"Content-Length: 100000\r\n\r\n",
                           "Transfer-Encoding: chunked\r\n\r\n186a0\r\n"}) {
    raw_client client{api()};
    client.write("GET /health HTTP/1.1\r\nHost: x\r\n" + body);
    EXPECT_EQ(client.read().status, 413u);
    EXPECT_TRUE(client.closed());
  }
}

TEST_F(http_listener_test, overlooks_the_body_of_a_get) {
  raw_client client{api()};
  for (std::string body :
       {"Content-Length: 2\r\n\r\n{}",
        "Transfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n"}) {
    client.write("GET /health HTTP/1.1\r\nHost: x\r\n" + body);
    EXPECT_EQ(client.read().status, 200u);
  }
}

TEST_F(http_listener_test, broke_the_pipe_of_a_large_upload_it_refused) {
  jindou::test::edit(options.config)->http.body_bytes_max = 20 << 20;
  const std::string largest(20 << 20, 'x');
  auto answer_to = [this](const std::string& token, const std::string& body) {
    raw_client client{api()};
    // Reads nothing before all is written, as most clients do.
    EXPECT_TRUE(client.write(
      text("POST", "/message/send", body, "token: " + token + "\r\n")));
    return client.read().status;
  };
  EXPECT_EQ(answer_to("wrong", largest), 401u);
  EXPECT_EQ(answer_to("secret", largest + "x"), 413u);
}

TEST_F(http_listener_test, refuses_two_ends_of_one_request) {
  EXPECT_EQ(raw(batch("Content-Length: 2\r\nTransfer-Encoding: chunked\r\n",
                      "0\r\n\r\n"))
              .status,
            400u);
  EXPECT_EQ(raw(batch("Transfer-Encoding: chunked\r\nContent-Length: 2\r\n",
                      "0\r\n\r\n"))
              .status,
            400u);
  EXPECT_EQ(
    raw(batch("Content-Length: 2\r\nContent-Length: 3\r\n", "[]")).status,
    400u);
  EXPECT_EQ(
    raw(batch("Content-Length: 2\r\nContent-Length: 2\r\n", "[]")).status,
    400u);
  EXPECT_EQ(
    raw(batch("Transfer-Encoding: chunked, identity\r\n", "0\r\n\r\n")).status,
    400u);
  EXPECT_EQ(raw(batch("Transfer-Encoding: xchunked\r\n", "0\r\n\r\n")).status,
            400u);
  EXPECT_EQ(raw(batch("Content-Length: +2\r\n", "[]")).status, 400u);
  EXPECT_EQ(raw(batch("Content-Length: 2, 2\r\n", "[]")).status, 400u);
  EXPECT_EQ(raw(batch("Content-Length: 99999999999999999999\r\n", "[]")).status,
            400u);
}

TEST_F(http_listener_test, refuses_lines_that_others_may_read_differently) {
  for (auto lines : {"X: a\r\n b\r\n", "X: a\r\n\tb\r\n", "X: a\nY: b\r\n",
                     "X: a\rY: b\r\n", " X: a\r\n", "X : a\r\n"})
    EXPECT_EQ(raw(batch(lines, "[]")).status, 400u) << lines;
  EXPECT_EQ(raw(batch(std::string_view{"X: a\0b\r\n", 8}, "")).status, 400u);
}

TEST_F(http_listener_test, reads_a_header_that_comes_byte_by_byte) {
  raw_client client{api()};
  for (auto c : text("GET", "/health", ""))
    client.write(std::string(1, c));
  EXPECT_EQ(client.read().status, 200u);
}

TEST_F(http_listener_test, treats_nothing_after_a_refusal_as_a_request) {
  raw_client client{api()};
  client.write(batch("Content-Length: 0\r\nTransfer-Encoding: chunked\r\n",
                     text("GET", "/health", "")));
  EXPECT_EQ(client.read().status, 400u);
  EXPECT_TRUE(client.closed());
}

TEST_F(http_listener_test, refuses_what_is_not_http) {
  EXPECT_EQ(raw("\x16\x03\x01 hello\r\n\r\n").status, 400u);
  EXPECT_EQ(raw("GET /health HTTP/1.1\r\nHost : x\r\n\r\n").status, 400u);
  EXPECT_EQ(raw("GET /health HTTP/1.1\r\n\r\n").status, 400u);
  EXPECT_EQ(raw("GET /health HTTP/1.1\r\nHost: a\r\nHost: b\r\n\r\n").status,
            400u);
  EXPECT_EQ(raw("GET health HTTP/1.1\r\nHost: a\r\n\r\n").status, 400u);
  EXPECT_EQ(raw("GET /health HTTP/3.0\r\nHost: a\r\n\r\n").status, 505u);
}

TEST_F(http_listener_test, waits_for_no_header_of_another_protocol) {
  options.times.header = 1h;
  EXPECT_EQ(raw("\x16\x03\x01").status, 400u);               // TLS
  EXPECT_EQ(raw({"\r\n\r\n\0\r\nQUIT\n", 12}).status, 400u); // PROXY
}

TEST_F(http_listener_test, cuts_off_a_slow_header) {
  options.times.header = 50ms;
  raw_client client{api()};
  client.write("GET /health HTTP/1.1\r\nHost: x\r\n");
  EXPECT_EQ(client.read().status, 408u);
  EXPECT_TRUE(client.closed());
}

TEST_F(http_listener_test, cuts_off_a_slow_body) {
  options.times.body = 50ms;
  raw_client client{api()};
  client.write(batch("Content-Length: 10\r\n", "["));
  EXPECT_EQ(client.read().status, 408u);
  EXPECT_TRUE(client.closed());
}

TEST_F(http_listener_test, closes_an_idle_connection_silently) {
  options.times.idle = 50ms;
  raw_client client{api()};
  EXPECT_TRUE(client.closed());
}

TEST_F(http_listener_test, accepts_no_more_connections_than_allowed) {
  options.connections_max = 1;
  raw_client first{api()};
  first.write(batch("Content-Length: 2\r\n", "[]"));
  EXPECT_EQ(first.read().status, 200u);
  raw_client second{api()};
  EXPECT_TRUE(second.closed());
  raw_client monitoring{monitor()};
  monitoring.write(text("GET", "/healthz", ""));
  EXPECT_EQ(monitoring.read().status, 200u);
  first.write(text("GET", "/health", ""));
  EXPECT_EQ(first.read().status, 200u);
}

TEST_F(http_listener_test, let_silent_connections_lock_out_both_ports) {
  options.connections_max = options.monitor_connections_max = 1;
  for (auto port : {monitor(), api()}) {
    raw_client silent{port};
    raw_client probe{port};
    probe.write(text("GET", "/healthz", ""));
    EXPECT_EQ(probe.read().status, 200u);
    EXPECT_TRUE(silent.closed());
  }
}

TEST_F(http_listener_test, closes_idle_connections_when_it_stops) {
  raw_client client{api()};
  client.write(text("GET", "/health", ""));
  EXPECT_EQ(client.read().status, 200u);
  listener->stop();
  EXPECT_TRUE(client.closed());
}

TEST_F(http_listener_test, ends_half_requests_when_it_stops) {
  options.times.stop = std::chrono::hours{1};
  raw_client head{api()};
  head.write(text("GET", "/health", "") + "GET /hea");
  EXPECT_EQ(head.read().status, 200u); // the half one is read, too
  raw_client body{api()};
  body.write(batch("Content-Length: 5\r\nExpect: 100-continue\r\n", ""));
  EXPECT_EQ(body.read().status, 100u); // the body is waited for
  listener->stop();
  EXPECT_TRUE(head.closed());
  EXPECT_TRUE(body.closed());
}

TEST_F(http_listener_test, says_in_words_why_it_cannot_listen) {
  options.api_port = api();
  auto second = serve_api(options);
  ASSERT_FALSE(second);
  EXPECT_NE(second.error().find("cannot listen on 127.0.0.1:"),
            std::string::npos);
  options.api_address = "no address";
  EXPECT_FALSE(serve_api(options));
}

TEST_F(http_listener_test, writes_the_header_of_an_answer_to_the_byte) {
  raw_client client{monitor()};
  client.write(text("GET", "/healthz", ""));
  EXPECT_EQ(client.read().head,
            "HTTP/1.1 200 OK\r\n"
            "Content-Type: application/json; charset=utf-8\r\n"
            "X-Content-Type-Options: nosniff\r\nConnection: keep-alive\r\n"
            "Keep-Alive: timeout=120\r\nContent-Length: 15\r\n\r\n");
}

TEST_F(http_listener_test, refuses_a_chunk_header_without_end) {
  auto endless = "1;" + std::string(100'000, 'x');
  EXPECT_EQ(raw(batch("Transfer-Encoding: chunked\r\n", endless)).status, 431u);
}

TEST_F(http_listener_test, named_the_proxy_for_the_refusal_of_its_client) {
  jindou::test::edit(options.config)->gateway.trusted_proxies
    = "127.0.0.1, 10.0.0.0/8";
  std::string by = "X-Forwarded-For: 192.0.2.1\r\n"
                   "x-forwarded-for: 192.0.2.7:4711, 10.0.0.2\r\n";
  EXPECT_EQ(blamed_for(text("POST", "/channel", "", by)), "192.0.2.7");
  EXPECT_EQ(blamed_for(batch(by + "Content-Length: 999999999\r\n", "")),
            "192.0.2.7");
  EXPECT_EQ(blamed_for(batch(by + "Transfer-Encoding: chunked\r\n",
                             "0\r\nX-Forwarded-For: 192.0.2.9\r\n\r\n")),
            "192.0.2.7");
}

TEST_F(http_listener_test, names_a_proxy_only_for_a_call_of_its_own) {
  jindou::test::edit(options.config)->gateway.trusted_proxies = "127.0.0.1";
  EXPECT_EQ(blamed_for(batch("", "")), "127.0.0.1");
  for (auto lines : {"X-Forwarded-For: nobody\r\n",
                     "X-Forwarded-For: 192.0.2.1\r\nX : a\r\n"})
    EXPECT_EQ(blamed_for(batch(lines, "")), "an unknown client of 127.0.0.1");
}

TEST_F(http_listener_test, believes_no_stranger_who_names_a_client) {
  jindou::test::edit(options.config)->gateway.trusted_proxies = "10.0.0.0/8";
  EXPECT_EQ(blamed_for(batch("X-Forwarded-For: 192.0.2.7\r\n", "")),
            "127.0.0.1");
}
