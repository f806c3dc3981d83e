#include "actors/basics/json/base64url.hpp"
#include "actors/sessions/jwt/verifier.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/rate_limits.hpp"

#include <gtest/gtest.h>
#include <openssl/ec.h>
#include <openssl/evp.h>

#include <deque>
#include <string>
#include <utility>

namespace jindou::actors::jwt {
namespace {

/// A verifier whose worker thread, clocks and provider the test plays.
class jwt_verifier_test : public ::testing::Test {
protected:
  jwt_verifier_test() {
    by.use_secrets({{.material = secret}});
  }

  verifier_parts parts() {
    option_values chosen;
    chosen.jwt.jwks_url = "https://id.example/keys";
    chosen.jwt.failures_per_minute = 3;
    return {shared_options{chosen},
            stats,
            [this] { return now; },
            [this] { return now; },
            [](std::string_view uid) { return uid == "bot"; },
            [this](std::function<void()> f) { tasks.push_back(std::move(f)); },
            [this] { ++fetches; }};
  }

  static std::string payload_of(const std::string& uid) {
    return R"({"iat":1000,"exp":5000,"sub":")" + uid + "\"}";
  }

  /// Returns an ES256 token with a wrong signature. So `bad_signature` shows
  /// that the verifier has found its key.
  static std::string token_of_key(const std::string& id) {
    return to_base64url(R"({"alg":"ES256","kid":")" + id + "\"}") + '.'
           + to_base64url(payload_of("ann")) + ".AAAA";
  }

  static key_list set_with(const std::string& id) {
    return {{key_family::p256, id, id, {EVP_EC_gen("P-256"), EVP_PKEY_free}}};
  }

  /// Starts a login. The result is "waits" until it is the uid or a cause.
  const std::string& begin(const std::string& token,
                           const std::string& ip = "10.0.0.1") {
    auto& res = outcomes.emplace_back("waits");
    const auto end = [&res](const result<verdict>& x) {
      if (x)
        res = *x ? (**x)->uid : std::string{name_of(x->error())};
    };
    if (const auto known = by.recall(token, ip))
      end(*known);
    else
      by.verify(token, ip, make_reply<verdict>(end));
    return res;
  }

  const std::string& log_in(const std::string& token,
                            const std::string& ip = "10.0.0.1") {
    const auto& res = begin(token, ip);
    for (const auto& f : std::exchange(tasks, {}))
      f();
    return res;
  }

  void pass(std::int64_t ms) {
    now += ms;
    by.step();
  }

  const std::string secret = std::string(32, 's');
  const std::string ann = sign_hs256(secret, payload_of("ann"));
  std::int64_t now = 1'000'000;
  int fetches = 0;
  metrics_ptr stats = std::make_shared<metrics>();
  std::deque<std::string> outcomes;
  std::vector<std::function<void()>> tasks;
  verifier by{parts()};
};

TEST_F(jwt_verifier_test, checks_a_signature_once_and_only_on_the_worker) {
  EXPECT_EQ(begin(ann), "waits");
  EXPECT_EQ(stats->value(counter::jwt_verifications), 0U);
  std::exchange(tasks, {}).front()();
  EXPECT_EQ(begin(ann), "ann");
  EXPECT_EQ(stats->value(counter::jwt_verifications), 1U);
}

TEST_F(jwt_verifier_test, a_cached_token_expires_and_ends_with_its_key) {
  EXPECT_EQ(log_in(ann), "ann");
  now = 5'060'000;
  EXPECT_EQ(begin(ann), "expired");
  now = 1'000'000;
  by.use_public_keys(set_with("a"));
  EXPECT_EQ(begin(ann), "ann");
  by.use_secrets({{.material = secret + "new"}});
  EXPECT_EQ(log_in(ann), "bad_signature");
  EXPECT_EQ(by.key_count(), 2U);
}

TEST_F(jwt_verifier_test, rejects_a_stored_token_and_a_system_account) {
  EXPECT_EQ(log_in("a stored token"), "malformed");
  EXPECT_EQ(log_in(ann), "ann");
  EXPECT_EQ(log_in(sign_hs256(secret, payload_of("bot"))), "reserved_uid");
}

TEST_F(jwt_verifier_test, failures_block_their_address_and_not_the_user) {
  for (int i = 0; i < 3; ++i)
    by.reject(rejection::keys_unavailable, "10.0.0.1");
  EXPECT_FALSE(by.is_blocked("10.0.0.1"));
  for (int i = 0; i < 3; ++i)
    by.reject(rejection::bad_signature, "10.0.0.1");
  EXPECT_EQ(log_in(ann), "too_many_failures");
  EXPECT_EQ(log_in(ann, "10.0.0.2"), "ann");
  EXPECT_EQ(log_in(ann), "ann"); // It is in the cache now.
}

TEST_F(jwt_verifier_test, expired_tokens_block_no_address_and_cost_little) {
  constexpr auto most = rate_limits::expired_tokens.amount;
  now = 6'000'000;
  for (std::uint32_t i = 0; i < 2 * most; ++i) {
    const auto token = sign_hs256(secret, payload_of(std::to_string(i)));
    ASSERT_EQ(log_in(token), "expired");
    by.reject(rejection::expired, "10.0.0.1");
  }
  EXPECT_EQ(stats->value(counter::jwt_verifications), most);
  const std::string fresh = R"({"iat":6000,"exp":7000,"sub":"ann"})";
  EXPECT_EQ(log_in(sign_hs256(secret + "x", fresh)), "bad_signature");
  EXPECT_EQ(log_in(sign_hs256(secret, fresh)), "ann");
}

TEST_F(jwt_verifier_test, a_forged_token_counts_even_if_it_has_expired) {
  now = 6'000'000;
  EXPECT_EQ(log_in(sign_hs256(secret + "x", payload_of("a"))), "bad_signature");
  for (int i = 0; i < 3; ++i)
    EXPECT_EQ(log_in(token_of_key("invented")), "expired");
  EXPECT_TRUE(by.is_blocked("10.0.0.1"));
}

TEST_F(jwt_verifier_test, limits_the_tokens_that_wait) {
  for (std::size_t i = 0; i < verifier::waiting_max; ++i)
    ASSERT_EQ(begin(ann), "waits");
  EXPECT_EQ(log_in(ann), "busy");
  EXPECT_EQ(log_in(sign_hs256(secret, payload_of("bob"))), "bob");
}

TEST_F(jwt_verifier_test, fetches_every_ten_minutes_and_keeps_the_last_set) {
  pass(0);
  by.on_fetched(set_with("a"));
  pass(599'999);
  EXPECT_EQ(fetches, 1);
  pass(1);
  by.on_fetched(std::string{"status 500"});
  EXPECT_EQ(log_in(token_of_key("a")), "bad_signature");
  pass(29'999);
  EXPECT_EQ(fetches, 2);
  pass(1);
  EXPECT_EQ(fetches, 3);
}

TEST_F(jwt_verifier_test, fetches_for_unknown_keys_at_most_every_30_seconds) {
  const auto& first = log_in(token_of_key("a"));
  const auto& joined = log_in(token_of_key("b"));
  EXPECT_EQ(first, "waits");
  by.on_fetched(set_with("a"));
  EXPECT_EQ(first, "bad_signature");
  EXPECT_EQ(joined, "keys_unavailable");
  pass(29'999);
  EXPECT_EQ(log_in(token_of_key("b")), "keys_unavailable");
  EXPECT_EQ(fetches, 1);
  pass(1);
  const auto& proven = log_in(token_of_key("b"));
  by.on_fetched(set_with("a"));
  EXPECT_EQ(proven, "unknown_key");
}

TEST_F(jwt_verifier_test, a_slow_or_failed_fetch_is_a_temporary_failure) {
  const auto& slow = log_in(token_of_key("a"));
  pass(fetch_schedule::wait_ms);
  EXPECT_EQ(slow, "keys_unavailable");
  by.on_fetched(std::string{"no answer in time"});
  now += fetch_schedule::pause_ms;
  const auto& failed = log_in(token_of_key("a"));
  EXPECT_EQ(failed, "waits");
  by.on_fetched(std::string{"status 500"});
  EXPECT_EQ(failed, "keys_unavailable");
}

TEST_F(jwt_verifier_test, an_expired_token_of_an_unknown_key_fetches_nothing) {
  now = 6'000'000;
  EXPECT_EQ(log_in(token_of_key("old")), "expired");
  EXPECT_EQ(fetches, 0);
}

} // namespace
} // namespace jindou::actors::jwt
