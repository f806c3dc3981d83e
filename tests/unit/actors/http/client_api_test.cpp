#include "actors/chat/groups/api/social_requests.hpp"
#include "actors/chat/history/api/message_json.hpp"
#include "actors/chat/users/api/profile_requests.hpp"
#include "actors/http/api/client/call_budget.hpp"
#include "actors/http/api/client/client_credentials.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/http/server/connection_places.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/origins.hpp"
#include "messages/rate_limits.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/unit/actors/http/http_fixture.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <deque>
#include <unistd.h>

namespace jindou::actors::http {

namespace {

auto check_for_ann(std::string_view path, std::string_view body) {
  return check_user_body(*find_user_route(path)->users, "ann", body);
}

/// Returns the status of the error, or "200".
std::string body_for_ann(std::string_view path, std::string_view body) {
  const auto res = check_for_ann(path, body);
  return std::to_string(res ? 200 : res.error().status);
}

TEST(client_api_test, has_only_the_calls_whose_rows_name_users) {
  EXPECT_EQ(find_user_route("/user/token"), nullptr);
  EXPECT_EQ(find_user_route("/plugins/wk.plugin.search/usersearch"), nullptr);
  EXPECT_NE(find_user_route("/message/search"), nullptr);
  static_assert(!std::is_default_constructible_v<api_caller>);
}

TEST(client_api_test, gives_the_user_to_the_parser) {
  for (const auto* body : {"", " { }", R"({"limit":100,"uid":"ann"})"}) {
    auto res = check_for_ann("/message/sync", body);
    ASSERT_TRUE(res) << body;
    EXPECT_EQ(res->fields.user("uid"), "ann");
  }
  auto res
    = check_for_ann("/messages", R"({"channel_id":"ben","channel_type":1})");
  ASSERT_TRUE(res);
  EXPECT_EQ(res->fields.user("login_uid"), "ann");
  EXPECT_EQ(res->channel, (channel_key{1, person_channel_id("ann", "ben")}));
}

TEST(client_api_test, rejects_other_fields_and_values_above_their_limit) {
  for (const auto* body :
       {R"({"limit":101})", R"({"limit":1,"LIMIT":101})", R"({"uid":"ben"})",
        R"({"uid":"ann","UID":"ben"})", R"({"\u0075id":"ben"})",
        R"({"reset":null})", "[]", "null", "{", R"({"limit":1)"})
    EXPECT_EQ(body_for_ann("/message/sync", body), "400") << body;
  for (const auto* more : {R"("client_msg_nos":["a"])", R"("Channel_Id":"h")",
                           R"("peer_channel_id":0)"})
    EXPECT_EQ(body_for_ann("/messages", R"({"channel_id":"g","channel_type":2,)"
                                          + std::string{more} + "}"),
              "400")
      << more;
}

TEST(client_api_test, takes_only_profiles_that_other_clients_can_parse) {
  const auto accepts = [](const std::string& value) {
    return static_cast<bool>(
      parse_body(parse_profile,
                 R"({"channel_id":"a","channel_type":1,"extra":{"a":[],"b":)"
                   + value + "}}"));
  };
  EXPECT_TRUE(accepts(std::string(31, '[') + std::string(31, ']')));
  EXPECT_FALSE(accepts(std::string(32, '[') + std::string(32, ']')));
  EXPECT_TRUE(accepts('"' + std::string(100, '[') + '"'));
  EXPECT_TRUE(accepts("[-1.5E+300,18446744073709551616,0,null,true]"));
  EXPECT_FALSE(accepts("1e999"));
  EXPECT_FALSE(accepts('-' + std::string(400, '9')));
}

TEST(client_api_test, rejects_a_body_with_thousands_of_values) {
  std::string body = R"({"payload":[0)";
  for (int i = 0; i < 5'000; ++i)
    body += ",0";
  EXPECT_EQ(body_for_ann("/message/search", body + "]}"), "400");
}

TEST(client_api_test, rejects_command_channels_and_stored_ids_of_chats) {
  for (const auto* body : {R"({"channel_id":"g____cmd","channel_type":2})",
                           R"({"channel_id":"ann@ben","channel_type":1})",
                           R"({"channel_id":"a@b@c","channel_type":1})"})
    for (const auto* path : {"/channel/messagesync", "/message/search"})
      EXPECT_EQ(body_for_ann(path, body), "403") << path << body;
}

TEST(client_api_test, gives_errors_a_code_and_hides_details_of_the_node) {
  const auto full = unavailable("unavailable", "/data is full");
  EXPECT_EQ(response_for_user(full).body,
            R"({"status":503,"code":"unavailable","msg":"unavailable",)"
            R"("outcome":"unknown"})");
  EXPECT_EQ(response_for_manager(full).body,
            R"({"msg":"unavailable: /data is full","status":400,)"
            R"("outcome":"unknown"})");
  for (const auto e :
       {errc::busy, errc::lost, errc::quarantined, errc::stopping,
        errc::not_leader, errc::unavailable, errc::unknown, errc::corrupt,
        errc::disk_failed, errc::needs_upgrade, errc::disk_full})
    EXPECT_EQ(error_of(e).status, 503U) << to_string(e);
  EXPECT_EQ(error_of(errc::too_large).status, 400U);
  EXPECT_EQ(response_for_user(invalid_request("busy: a name")).status, 400U);
}

TEST(client_api_test, writes_the_id_of_a_message_in_either_form) {
  const auto json_of = [](id_form form) {
    json_object out;
    add_message_id(out, 7, form);
    return out.end();
  };
  EXPECT_EQ(json_of(id_form::number),
            R"({"message_id":7,"message_idstr":"7"})");
  EXPECT_EQ(json_of(id_form::text),
            R"({"message_id":"7","message_idstr":"7"})");
}

TEST(client_api_test, reads_the_credentials_of_a_request) {
  const auto res = read_credentials({"bEARER  t ", "%C3%A4+b", "1"});
  ASSERT_TRUE(res);
  EXPECT_EQ(res->token, "t");
  EXPECT_EQ(res->uid, "\xC3\xA4+b");
  EXPECT_EQ(res->device_flag, 1);
  EXPECT_EQ(percent_decoded("100%"), "100%");
  for (const auto& x :
       std::initializer_list<client_headers>{{},
                                             {"Basic t"},
                                             {"Bearer "},
                                             {"Bearer t", "a%40b"},
                                             {"Bearer t", "a%00"},
                                             {"Bearer t", "a", "256"}})
    EXPECT_FALSE(read_credentials(x)) << x.authorization << x.uid;
}

TEST(client_api_test, lets_calls_of_one_user_wait_for_each_other) {
  using verdict = call_budget::verdict;
  call_budget budget;
  const rate limit{1, 100};
  for (std::size_t i = 0; i < rate_limits::running_calls.amount; ++i)
    EXPECT_EQ(budget.begin("ann", limit, 0), verdict::run);
  EXPECT_EQ(budget.begin("ann", limit, 0), verdict::wait);
  EXPECT_EQ(budget.begin("ben", limit, 0), verdict::run);
  budget.end("ann");
  EXPECT_EQ(budget.begin("ann", limit, 0), verdict::run);
  for (std::size_t i = 0; i < rate_limits::running_calls.amount; ++i)
    budget.end("ann");
  budget.charge("ann", 99 - rate_limits::running_calls.amount, limit, 0);
  EXPECT_EQ(budget.begin("ann", limit, 0), verdict::reject);
  budget.charge("ann", 5, limit, 0);
  EXPECT_EQ(budget.begin("ann", limit, 5'999), verdict::reject);
  EXPECT_EQ(budget.begin("ann", limit, 6'000), verdict::run);
}

TEST(client_api_test, pays_long_lists_from_a_limited_allowance) {
  call_budget budget;
  const auto extra = [&](bool is_long, std::int64_t now_ms) {
    const call_work x{.rows_read = 30 * rate_limits::rows_read_per_call,
                      .reads_long_list = is_long};
    return call_budget::extra_calls(
      budget.pay_long_list("ann", x, {1, 1}, now_ms), 0);
  };
  EXPECT_EQ(extra(false, 0), 30U);
  EXPECT_EQ(extra(true, 0), 0U);
  EXPECT_EQ(extra(true, 0), 20U);
  EXPECT_EQ(extra(true, 5'000), 25U);
}

TEST(client_api_test, forgets_only_users_with_a_full_budget) {
  call_budget budget;
  const rate limit{1, 1};
  budget.charge("ann", 1'000'000, limit, 0);
  for (std::int64_t i = 0; i < 5'000; ++i)
    budget.charge(std::to_string(i), 1, limit, i * 1'000);
  EXPECT_LT(budget.size(), 1'100U);
  EXPECT_FALSE(budget.admit("ann", 1, limit, 5'000'000));
}

TEST(client_api_test, closes_the_oldest_connection_of_the_largest_address) {
  connection_places<int> places;
  places.enter("b", 1);
  const auto oldest = places.enter("a", 2);
  places.enter("a", 3);
  EXPECT_EQ(places.next_to_close(), 2);
  places.leave("a", oldest);
  EXPECT_EQ(places.next_to_close(), 1);
  EXPECT_EQ(places.count_of("a"), 1U);
  EXPECT_EQ(places.size(), 2U);
}

TEST(client_api_test, allows_only_listed_origins) {
  constexpr std::string_view list = "https://a.example, http://[::1]:8080";
  EXPECT_FALSE(first_invalid_origin(list));
  EXPECT_EQ(allowed_origin(list, "http://[::1]:8080"), "http://[::1]:8080");
  for (const auto* x :
       {"", "null", "https://a.example.org", "http://a.example"})
    EXPECT_EQ(allowed_origin(list, x), "") << x;
  EXPECT_EQ(allowed_origin("*", "null"), "*");
  for (const auto* x : {"a.example", "https://a.example/", "https://*.example"})
    EXPECT_EQ(first_invalid_origin(x), x);
}

using client_listener_test = test::http_fixture;

TEST_F(client_listener_test, applies_reloaded_origins_and_rates) {
  options.for_clients = true;
  listener = *serve_client_api(options);
  const auto request = text("POST", "/route", "",
                            "Authorization: Bearer x\r\nOrigin: http://a\r\n");
  EXPECT_EQ(raw(request).head.find("Allow-Origin"), std::string::npos);
  EXPECT_EQ(raw(request).status, 401U);
  jindou::test::edit(options.config)->client_api.origins = "http://a";
  jindou::test::edit(options.config)->client_api.calls_per_second = 1;
  jindou::test::edit(options.config)->client_api.call_burst = 1;
  EXPECT_NE(raw(request).head.find("Allow-Origin"), std::string::npos);
  auto rejected = false;
  for (int i = 0; i < 20 && !rejected; ++i)
    rejected = raw(request).status == 429;
  EXPECT_TRUE(rejected);
}

/// Responds with the id of its thread.
class thread_id_service final : public http_service {
public:
  admission admit(const http_request&) override {
    return {.answer = {200, std::to_string(::gettid())}};
  }
};

class client_threads_test : public test::http_fixture {
protected:
  client_threads_test() {
    options.for_clients = true;
    options.threads.resize(4);
  }

  void start_with_thread_ids() {
    listener = *http_listener::start(
      options, [] { return std::make_unique<thread_id_service>(); });
  }

  test::response call(test::raw_client& on, const std::string& token = "x") {
    on.write(
      text("POST", "/route", "", "Authorization: Bearer " + token + "\r\n"));
    return on.read();
  }

  /// Adds a connection that stays open, and makes a call on it.
  test::response connect() {
    return call(clients.emplace_back(api()));
  }

  std::deque<test::raw_client> clients;
};

TEST_F(client_threads_test, keeps_each_connection_on_the_emptiest_thread) {
  start_with_thread_ids();
  std::vector<std::string> ids(8);
  std::ranges::generate(ids, [this] { return connect().body; });
  for (std::size_t i = 0; i < ids.size(); ++i) {
    EXPECT_EQ(std::ranges::count(ids, ids[i]), 2);
    EXPECT_EQ(call(clients[i]).body, ids[i]);
  }
  listener->stop();
  for (auto& x : clients)
    EXPECT_TRUE(x.closed());
}

TEST_F(client_threads_test, closes_the_oldest_connection_of_any_thread) {
  options.connections_max = 4;
  start_with_thread_ids();
  for (std::size_t i = 0; i < 12; ++i) {
    ASSERT_EQ(connect().status, 200U);
    if (i >= 4) {
      EXPECT_TRUE(clients[i - 4].closed());
    }
  }
  for (std::size_t i = 8; i < 12; ++i)
    EXPECT_EQ(call(clients[i]).status, 200U);
}

TEST_F(client_threads_test, counts_the_connections_of_an_address_together) {
  jindou::test::edit(options.config)->gateway.connections_per_ip_max = 3;
  start_with_thread_ids();
  for (const auto status : {200U, 200U, 200U, 0U})
    EXPECT_EQ(connect().status, status);
}

TEST_F(client_threads_test, counts_the_calls_of_a_token_together) {
  listener = *serve_client_api(options);
  for (int i = 0; i < 4; ++i)
    ASSERT_EQ(connect().status, 401U);
  jindou::test::edit(options.config)->client_api.calls_per_second = 1;
  jindou::test::edit(options.config)->client_api.call_burst = 3;
  // Each thread sees a token only once. A slow round refills the bucket.
  auto rejected = false;
  for (int round = 0; round < 20 && !rejected; ++round)
    for (auto& x : clients)
      rejected = call(x, "t" + std::to_string(round)).status == 429;
  EXPECT_TRUE(rejected);
}

} // namespace

} // namespace jindou::actors::http
