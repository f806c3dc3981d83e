#include "actors/chat/push/service/providers/response_table.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::device_push::providers {

namespace {

struct table_cell {
  outbound::response given;
  action next;
  std::int64_t delay_ms = 0;
};

void expect_cells(service at, const std::vector<table_cell>& all) {
  for (const auto& x : all) {
    const auto res
      = outcome_of({{.at = at, .registered_ms = 5'000}, {}}, x.given, 0);
    EXPECT_EQ(res.next, x.next) << x.given.status << ' ' << x.given.body;
    EXPECT_EQ(res.delay_ms, x.delay_ms) << x.given.status << x.given.body;
  }
}

outbound::response apple_says(unsigned status, const std::string& reason) {
  return {status, R"({"reason":")" + reason + R"("})"};
}

outbound::response google_says(unsigned status, const std::string& code) {
  return {status, R"({"error":{"status":"OTHER","details":[{"errorCode":")"
                    + code + R"("},{"@type":"more"}]}})"};
}

TEST(response_table_test, decides_for_web_push) {
  expect_cells(service::webpush,
               {{{200}, action::done},
                {{201}, action::done},
                {{404}, action::remove},
                {{410}, action::remove},
                {{401}, action::rest, 3'600'000},
                {{403}, action::rest, 3'600'000},
                {{500}, action::retry, 10'000},
                {{.status = 503, .retry_after_s = 3}, action::retry, 10'000},
                {{.status = 503, .retry_after_s = 30}, action::retry, 30'000},
                {{307}, action::drop},
                {{400}, action::drop},
                {{413}, action::drop},
                {{.address_refused = true}, action::drop}});
}

TEST(response_table_test, blames_a_provider_only_for_what_no_user_can_cause) {
  using responses = std::vector<outbound::response>;
  const auto expect = [](const device& to, bool all, const responses& given) {
    for (const auto& x : given)
      EXPECT_EQ(outcome_of({to, {}}, x, 0).concerns_all, all)
        << x.status << ' ' << x.body;
  };
  const auto wrong_key = apple_says(403, "InvalidProviderToken");
  expect({service::webpush}, false, {{0}, {400}, {403}, {429}, {500}});
  expect({service::apns}, true,
         {{0}, {503}, wrong_key, apple_says(400, "TopicDisallowed")});
  expect({service::apns}, false,
         {apple_says(400, "BadDeviceToken"),
          apple_says(429, "TooManyRequests"),
          apple_says(400, "DeviceTokenNotForTopic"),
          {413}});
  expect({.at = service::apns, .sandbox = true}, false, {{0}, wrong_key});
  expect({service::fcm}, true, {{0}, {401}, {403}, {404}, {500}});
  expect({service::fcm}, false,
         {google_says(400, "INVALID_ARGUMENT"),
          google_says(403, "SENDER_ID_MISMATCH"),
          google_says(429, "QUOTA_EXCEEDED")});
}

TEST(response_table_test, decides_for_apns) {
  expect_cells(
    service::apns,
    {{{200}, action::done},
     {{410, R"({"timestamp":5000})"}, action::remove},
     {{410, R"({"timestamp":4999})"}, action::drop},
     {{410}, action::remove},
     {apple_says(400, "BadDeviceToken"), action::rest, 3'600'000},
     {apple_says(400, "DeviceTokenNotForTopic"), action::rest, 3'600'000},
     {apple_says(403, "ExpiredProviderToken"), action::renew},
     {apple_says(500, "InternalServerError"), action::retry, 900'000},
     {{503}, action::retry, 900'000},
     {apple_says(403, "InvalidProviderToken"), action::drop},
     {apple_says(404, "BadPath"), action::drop}});
}

TEST(response_table_test, decides_for_fcm) {
  expect_cells(
    service::fcm,
    {{{200}, action::done},
     {google_says(404, "UNREGISTERED"), action::remove},
     {{404, R"({"error":{"status":"NOT_FOUND"}})"}, action::drop},
     {{404, "<html>"}, action::drop},
     {google_says(403, "SENDER_ID_MISMATCH"), action::rest, 3'600'000},
     {google_says(400, "INVALID_ARGUMENT"), action::rest, 3'600'000},
     {{401}, action::renew},
     {google_says(401, "THIRD_PARTY_AUTH_ERROR"), action::drop},
     {google_says(503, "UNAVAILABLE"), action::retry, 10'000},
     {{.status = 500, .retry_after_s = 30}, action::retry, 30'000},
     {{403}, action::drop}});
}

TEST(response_table_test, retries_429_and_no_response_for_all_providers) {
  for (auto at : {service::webpush, service::apns, service::fcm})
    expect_cells(
      at,
      {{{429}, action::retry, 60'000},
       {{.status = 429, .retry_after_s = -5}, action::retry, 60'000},
       {{.status = 429, .retry_after_s = 61}, action::retry, 61'000},
       {{.status = 429, .retry_after_s = INT64_MAX}, action::retry, 86'400'000},
       {{0}, action::retry, 10'000}});
}

TEST(response_table_test, waits_if_edge_throttles_with_406) {
  const outbound::response edge{.status = 406, .retry_after_s = 900};
  expect_cells(service::webpush,
               {{edge, action::retry, 900'000}, {{406}, action::drop}});
  expect_cells(service::fcm, {{edge, action::drop}});
  EXPECT_TRUE(outcome_of({}, edge, 0).throttled);
  EXPECT_TRUE(outcome_of({}, {429}, 0).throttled);
  EXPECT_FALSE(outcome_of({}, {503}, 0).throttled);
}

TEST(response_table_test, doubles_the_delay_and_adds_jitter) {
  const auto delay_ms = [](unsigned retries, double jitter) {
    return outcome_of({{}, {}, retries}, {500}, jitter).delay_ms;
  };
  EXPECT_EQ(delay_ms(0, 1), 12'500);
  EXPECT_EQ(delay_ms(1, 0), 20'000);
  EXPECT_EQ(delay_ms(3, 0.5), 90'000);
  EXPECT_GT(delay_ms(1'000, 1), 3'600'000);
}

TEST(response_table_test, renews_only_once_for_a_push) {
  const push_job job{.to = {service::fcm}, .what = {}, .after_renewal = true};
  EXPECT_EQ(outcome_of(job, {401}, 0).next, action::drop);
}

TEST(response_table_test, quotes_only_the_name_of_an_error) {
  EXPECT_EQ(reason_of(apple_says(400, "BadTopic")), "status 400 BadTopic");
  EXPECT_EQ(reason_of(google_says(404, "UNREGISTERED")),
            "status 404 UNREGISTERED");
  EXPECT_EQ(reason_of({400, R"({"error":"invalid_grant"})"}),
            "status 400 invalid_grant");
  EXPECT_EQ(reason_of(apple_says(400, "no /send/abc")), "status 400");
  EXPECT_EQ(reason_of({.failure = "TLS: no handshake"}), "TLS: no handshake");
}

} // namespace

} // namespace jindou::actors::device_push::providers
