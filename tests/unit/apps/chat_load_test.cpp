#include "apps/bench/network/accounts.hpp"
#include "apps/bench/network/web_format.hpp"
#include "apps/bench/results/process_io.hpp"
#include "tests/unit/apps/fake_api.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <sstream>

namespace jindou::bench {

namespace {

wire::recvack_frame ack_of_chat_load(bool is_stored) {
  wire::recvack_frame f;
  f.flags.no_persist = !is_stored;
  return f;
}

std::size_t texts_in(const byte_vector& message) {
  return message.empty()
           ? 0
           : 1 + std::ranges::count(as_text(message).substr(4), '\n');
}

} // namespace

TEST(chat_load_test, reports_the_growth_of_the_io_counters) {
  std::istringstream text{"rchar: 9000000\nwchar: 1\nsyscr: 700\nsyscw: 2\n"
                          "read_bytes: 3\nwrite_bytes: 5000000\n"
                          "cancelled_write_bytes: 4\n"};
  report r;
  auto now = process_io::parse(text);
  std::istringstream disk{"  11 12 13 14 15 16 6000 18 19 20 21\n"};
  now.disk_written = process_io::parse_disk_written(disk);
  now.report_since({1e6, 72'000, 1e6, 100}, 2, 50, r);
  EXPECT_EQ(r.at("chat.disk_written", "").median(), 1.5);
  EXPECT_FALSE(process_io::parse_disk_written(disk));
  EXPECT_EQ(r.at("chat.written", "").median(), 2);
  EXPECT_EQ(r.at("chat.written_per_message", "").median(), 80);
  EXPECT_EQ(r.at("chat.read", "").median(), 4);
  EXPECT_EQ(r.at("chat.read_calls", "").median(), 300);
  EXPECT_EQ(r.at("chat.read_calls_per_message", "").median(), 12);
}

TEST(chat_load_test, repeats_a_call_after_status_503_only_if_asked) {
  test::fake_api api;
  api.planted.busy = 2;
  http_access access{"127.0.0.1", api.address(), {}};
  const std::vector<http_call> calls{
    {"/channel/messagesync", R"({"channel_id":"a","limit":1})"}};
  EXPECT_NE(make_calls(access, calls).find("status 503"), std::string::npos);
  std::uint64_t retries = 0;
  access.retries = &retries;
  EXPECT_EQ(make_calls(access, calls), "");
  EXPECT_EQ(retries, 1U);
}

TEST(chat_load_test, gives_up_after_the_last_attempt) {
  boost::asio::io_context io;
  std::uint64_t retries = 0;
  retry_timer timer{io, &retries};
  for (unsigned i = 1; i < retry_timer::attempts_max; ++i)
    EXPECT_TRUE(timer.repeat([] {}));
  EXPECT_FALSE(timer.repeat([] {}));
  timer.note_success();
  EXPECT_TRUE(timer.repeat([] {}));
  EXPECT_EQ(retries, retry_timer::attempts_max);
}

TEST(chat_load_test, recvacks_of_stored_messages_wait_for_the_next_frame) {
  web_format format;
  byte_vector out;
  format.encode(ack_of_chat_load(true), out);
  format.encode(ack_of_chat_load(false), out);
  EXPECT_TRUE(out.empty());
  format.encode(wire::ping_frame{}, out);
  format.encode_waiting(out);
  EXPECT_EQ(texts_in(out), 2U);
  EXPECT_TRUE(as_text(out).ends_with(R"("method":"ping"})"));
}

TEST(chat_load_test, only_a_limited_number_of_recvacks_wait) {
  web_format format;
  byte_vector out;
  for (std::size_t i = 0; i <= web_format::waiting_acks_max; ++i)
    format.encode(ack_of_chat_load(true), out);
  EXPECT_EQ(texts_in(out), web_format::waiting_acks_max);
  EXPECT_EQ(format.waiting_acks(), 1U);
}

} // namespace jindou::bench
