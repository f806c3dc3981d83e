#include "actors/http/api/api_error.hpp"
#include "actors/http/api/daily_limit.hpp"
#include "tests/unit/actors/http/fake_node.hpp"
#include "tests/unit/actors/http/http_fixture.hpp"

#include <nlohmann/json.hpp>

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>

// Tests what an error says about a retry, and the sends that allow one.

namespace jindou::actors::http::test {

namespace {

class error_outcomes_test : public http_fixture {
protected:
  error_outcomes_test() {
    node.serve(options);
  }

  ~error_outcomes_test() override {
    listener.reset(); // before the node that it calls
  }

  nlohmann::json body_of(std::string_view path, std::string_view body) {
    return nlohmann::json::parse(post(path, body).body);
  }

  std::string outcome(std::string_view path, std::string_view body) {
    return body_of(path, body).value("outcome", "none");
  }

  static constexpr auto message
    = R"({"channel_id":"g","channel_type":2,"payload":{}})";
  static constexpr auto team = R"({"channel_id":"g","channel_type":2})";
  static constexpr auto clearing
    = R"({"uid":"a","channel_id":"g","channel_type":2})";

  fake_node node;
};

} // namespace

TEST_F(error_outcomes_test, calls_a_wrong_request_final) {
  EXPECT_EQ(outcome("/message/send", team), "final");
  EXPECT_EQ(outcome("/channel/flags", "{}"), "final");
  EXPECT_EQ(outcome("/message/send", message), "none");
}

TEST_F(error_outcomes_test, says_not_done_only_of_a_message_before_the_log) {
  for (const auto e : {errc::busy, errc::disk_full}) {
    node.verdict = e;
    EXPECT_EQ(outcome("/message/send", message), "not_done");
  }
  for (const auto e : {errc::unknown, errc::unavailable, errc::not_leader,
                       errc::lost, errc::stopping, errc::quarantined}) {
    node.verdict = e;
    EXPECT_EQ(outcome("/message/send", message), "unknown") << to_string(e);
  }
}

TEST_F(error_outcomes_test, says_not_done_only_of_a_proposal_before_the_log) {
  node.views[{2, "g"}].last_seq = 1;
  node.proposal_error = errc::busy;
  EXPECT_EQ(outcome("/conversations/delete", clearing), "not_done");
  node.proposal_error = errc::unknown;
  EXPECT_EQ(outcome("/conversations/delete", clearing), "unknown");
}

TEST_F(error_outcomes_test, knows_whether_a_failed_read_follows_a_write) {
  node.fetch_error = errc::busy;
  EXPECT_EQ(outcome("/channel/flags", team), "not_done");
  EXPECT_EQ(
    outcome("/channel/flags", R"({"channel_id":"g","channel_type":2,"ban":1})"),
    "unknown");
}

TEST_F(error_outcomes_test, calls_the_timeout_of_a_write_unknown) {
  options.times.request = std::chrono::milliseconds{20};
  node.silent = true;
  EXPECT_EQ(outcome("/message/send", message), "unknown");
  EXPECT_EQ(outcome("/channel/delete", team), "unknown");
}

TEST_F(error_outcomes_test, gives_each_failed_receiver_of_a_batch_an_outcome) {
  const std::string batch = R"({"from_uid":"a","subscribers":["b@","c"],
                                "once":1,"client_msg_no":"n","payload":{}})";
  const auto outcomes = [&](errc e) {
    node.verdict = e;
    return body_of("/message/sendbatch", batch)["outcomes"].dump();
  };
  EXPECT_EQ(outcomes(errc::none), R"(["final"])");
  EXPECT_EQ(outcomes(errc::busy), R"(["final","not_done"])");
  EXPECT_EQ(outcomes(errc::unknown), R"(["final","unknown"])");
  EXPECT_EQ(outcomes(errc::banned), R"(["final","final"])");
}

TEST(error_outcome_test, follows_the_cause_where_the_status_misleads) {
  using enum error_outcome;
  EXPECT_EQ(error_outcome_of(error_of(errc::rate_limited), false), not_done);
  EXPECT_EQ(error_outcome_of(too_many_calls(1), false), not_done);
  EXPECT_EQ(error_outcome_of(error_of(errc::needs_upgrade), false), final);
  for (const auto e : {errc::too_large, errc::needs_upgrade, errc::bad_name})
    EXPECT_EQ(error_outcome_of(message_error_of(e), true), final);
}

TEST(error_outcome_test, lets_a_daily_limit_pass_at_midnight) {
  constexpr std::int64_t before_midnight = (3 * 86'400'000) - 90'500;
  const auto passing = daily_limit_reached("", before_midnight);
  EXPECT_EQ(error_outcome_of(passing, false), error_outcome::not_done);
  for (const auto& x :
       {response_for_user(passing), response_for_manager(passing)})
    EXPECT_EQ(x.header_lines, "Retry-After: 91\r\n");
  const auto lasting = daily_limit_reached("", before_midnight, false);
  EXPECT_EQ(error_outcome_of(lasting, false), error_outcome::final);
  EXPECT_EQ(response_for_user(lasting).header_lines, "");
}

} // namespace jindou::actors::http::test
