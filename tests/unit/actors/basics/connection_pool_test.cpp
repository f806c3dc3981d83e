#include "actors/basics/http_client/connection_pool.hpp"

#include <gtest/gtest.h>

#include <utility>

namespace jindou::actors::outbound {

class connection_pool_test : public testing::Test {
protected:
  struct fake_connection final : connection {
    void exchange(const http_request&, response_fun f) override {
      done = std::move(f);
    }

    void close() override {
      ended = true;
    }

    bool closed() const override {
      return ended;
    }

    response_fun done;
    bool ended = false;
  };

  void ask(const url& to, std::int64_t deadline_ms = 1'000) {
    const http_request what{.to = to, .deadline_ms = deadline_ms};
    pool.add({std::make_shared<http_request>(what),
              [this](response x) { responses.push_back(std::move(x)); }});
    pool.step(0);
  }

  void answer(std::size_t line, unsigned status) {
    lines.at(line)->ended = status == 0;
    std::exchange(lines[line]->done, nullptr)({status});
    pool.step(0);
  }

  const url a = *parse_url("http://a");
  const url b = *parse_url("http://b");
  std::vector<std::shared_ptr<fake_connection>> lines;
  std::vector<response> responses;
  connection_pool pool{[this](const url&) {
                         return lines.emplace_back(
                           std::make_shared<fake_connection>());
                       },
                       2};
};

TEST_F(connection_pool_test, shares_its_connections_by_origin) {
  for (auto* to : {&a, &a, &a, &b})
    ask(*to);
  answer(0, 200);
  EXPECT_EQ(lines.size(), 2U);
  answer(0, 200);
  EXPECT_TRUE(lines[0]->ended) << "to make room";
  answer(2, 200);
  EXPECT_EQ(responses.size(), 3U);
}

TEST_F(connection_pool_test,
       lets_a_request_start_its_time_with_its_connection) {
  ask(a, 5'000);
  ask(a, 5'000);
  for (auto i = 0; i < 2; ++i) {
    const auto what = std::make_shared<http_request>(
      http_request{.to = a, .deadline_ms = 1'000});
    pool.add({what, [this](response x) { responses.push_back(std::move(x)); },
              [what] { what->deadline_ms = 2'000; }});
  }
  answer(0, 200);
  pool.step(1'500);
  ASSERT_EQ(responses.size(), 2U);
  EXPECT_TRUE(responses.back().found_no_connection);
  pool.step(2'000);
  ASSERT_EQ(responses.size(), 3U);
  EXPECT_TRUE(responses.back().timed_out);
}

TEST_F(connection_pool_test, closes_a_retired_connection_after_its_request) {
  ask(a);
  ask(a);
  answer(0, 200);
  pool.retire_connections();
  ask(a);
  EXPECT_TRUE(lines[0]->ended);
  EXPECT_FALSE(lines[1]->ended);
  answer(1, 200);
  EXPECT_TRUE(lines[1]->ended);
  answer(2, 200);
  EXPECT_FALSE(lines[2]->ended);
  EXPECT_EQ(responses.size(), 3U);
}

TEST_F(connection_pool_test, answers_by_the_deadline_and_closes_what_is_idle) {
  for (auto deadline : {1'000, 9'000, 500})
    ask(a, deadline);
  EXPECT_EQ(pool.step(500), 500);
  EXPECT_EQ(responses.at(0).failure, "no connection was free in time");
  pool.step(1'000);
  EXPECT_EQ(responses.at(1).failure, "no answer in time");
  EXPECT_TRUE(lines[0]->ended);
  answer(1, 200);
  pool.step(connection_pool::idle_ms_max);
  EXPECT_TRUE(lines[1]->ended);
  EXPECT_EQ(responses.size(), 3U);
}

TEST_F(connection_pool_test, rejects_a_request_when_the_queue_is_full) {
  for (std::size_t i = 0; i < connection_pool::waiting_max + 3; ++i)
    ask(a);
  ASSERT_EQ(responses.size(), 1U);
  EXPECT_TRUE(responses[0].crowded);
}

} // namespace jindou::actors::outbound
