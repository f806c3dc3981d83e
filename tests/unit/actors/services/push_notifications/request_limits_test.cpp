#include "actors/chat/push/service/limits/request_limits.hpp"
#include "actors/chat/push/service/providers/response_table.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::device_push {

namespace {

class request_limits_test : public testing::Test {
protected:
  /// Starts as many requests as there is room for, and returns how many run.
  std::size_t fill(const push_destination& to, bool goes_first = true) {
    for (; x.has_room(to, goes_first); ++running[to])
      x.begin(to, goes_first);
    return running[to];
  }

  /// Each response is followed by new requests, as with a long queue.
  std::size_t respond(const push_destination& to,
                      const outbound::response& with, int count) {
    providers::push_job job;
    job.to.at = to == apns ? providers::service::apns : providers::service::fcm;
    for (; count > 0; --count) {
      fill(to);
      x.learn(to, providers::outcome_of(job, with, 0), now_ms);
      x.end(to, true);
      --running[to];
    }
    return fill(to);
  }

  std::map<push_destination, std::size_t> running;
  const push_destination apns{push_provider::apns};
  const push_destination fcm{push_provider::fcm};
  request_limits x{512, 16};
  std::int64_t now_ms = 0;
};

TEST_F(request_limits_test, grows_to_the_limit_while_the_provider_keeps_up) {
  EXPECT_EQ(respond(fcm, {200}, 128), 256U);
  EXPECT_EQ(respond(fcm, {200}, 2'000), 512U);
  EXPECT_EQ(respond(apns, {200}, 2'000), 1'024U);
  EXPECT_EQ(respond({push_provider::webhook}, {200}, 2'000), 16U);
}

TEST_F(request_limits_test, does_not_grow_without_load) {
  for (int i = 0; i < 1'000; ++i) {
    x.begin(fcm, true);
    x.learn(fcm, {providers::action::done}, 0);
    x.end(fcm, true);
  }
  EXPECT_EQ(fill(fcm), 128U);
}

TEST_F(request_limits_test, doubles_with_a_batch_behind_which_pushes_wait) {
  for (auto left = fill(fcm); left > 0; --left, --running[fcm]) {
    x.learn(fcm, {providers::action::done}, 0, true);
    x.end(fcm, true);
  }
  EXPECT_EQ(fill(fcm), 256U);
}

TEST_F(request_limits_test, falls_to_what_the_provider_has_accepted) {
  EXPECT_EQ(respond(fcm, {429}, 28), 100U);
  EXPECT_EQ(respond(fcm, {200}, 32), 102U);
  now_ms = request_limits::caution_ms;
  EXPECT_EQ(respond(fcm, {200}, 32), 134U);
  EXPECT_EQ(respond(fcm, {503}, 1'000), request_limits::window_min);
}

TEST_F(request_limits_test, follows_the_streams_of_apns_and_not_its_devices) {
  EXPECT_EQ(respond(apns, {429}, 1'000), 128U);
  EXPECT_EQ(respond(apns, {.status = 200, .stream_wait_ms = 900}, 128), 64U);
}

TEST_F(request_limits_test, keeps_room_for_the_pushes_that_go_first) {
  EXPECT_EQ(fill(fcm, false), 112U);
  EXPECT_EQ(fill(fcm, true), 128U);
}

TEST_F(request_limits_test, leaves_room_beside_web_hosts_that_hang) {
  const auto host = [](std::string name) {
    return push_destination{push_provider::webpush, std::move(name)};
  };
  EXPECT_EQ(respond(host("large"), {200}, 2'000), 384U);
  EXPECT_EQ(fill(host("own")), 32U);
  EXPECT_EQ(respond(host("small"), {200}, 2'000), 72U);
  EXPECT_EQ(respond(host("own"), {.timed_out = true}, 32),
            request_limits::window_min);
  std::size_t sum = 384 + 72 + request_limits::window_min;
  for (int i = 0; i < 20; ++i)
    sum += fill(host(std::to_string(i)));
  EXPECT_EQ(sum, 512U);
}

TEST(push_destination_test, is_the_same_for_all_endpoints_of_a_host) {
  const auto host_of = [](std::string endpoint) {
    push_registration x{};
    x.provider = push_provider::webpush;
    x.token = std::move(endpoint);
    return destination_of(x).host;
  };
  const auto usual = host_of("https://push.example/b");
  EXPECT_EQ(host_of("https://Push.example:443/a"), usual);
  EXPECT_NE(host_of("https://push.example:8443/b"), usual);
  EXPECT_NE(host_of("https://other.example/b"), usual);
}

TEST(push_destination_test, has_fewer_connections_in_a_small_process) {
  constexpr std::uint64_t gib = 1 << 30;
  EXPECT_EQ(provider_connections_max(64 * gib, 1'000'000), 512U);
  EXPECT_EQ(provider_connections_max(gib / 2, 1'000'000), 170U);
  EXPECT_EQ(provider_connections_max(64 * gib, 4'096), 128U);
  EXPECT_EQ(provider_connections_max(gib / 16, 1'024), 64U);
}

} // namespace

} // namespace jindou::actors::device_push
