#include "actors/basics/json/base64url.hpp"
#include "actors/basics/json/json_tree.hpp"
#include "actors/sessions/jwt/claims_cache.hpp"
#include "actors/sessions/jwt/failure_limit.hpp"
#include "actors/sessions/jwt/profile_claims.hpp"
#include "actors/sessions/jwt/token.hpp"
#include "messages/chat/users/revocation.hpp"

#include <gtest/gtest.h>

#include <string>

// The pure rules of JWT login. tests/e2e/security/jwt_login.test.mjs checks the
// signatures with tokens of another library.

namespace jindou::actors::jwt {
namespace {

using std::chrono::hours;

/// Returns the cause with which the members of a payload fail, or "".
std::string cause_of_claims(const std::string& members,
                            const option_sections::jwt& rules = {}) {
  const auto x = parse_claims('{' + members + '}', rules);
  return x ? "" : std::string{name_of(x.error())};
}

const std::string dated = R"("iat":1000,"exp":2000,)";

std::size_t usable_keys(const std::string& members) {
  const auto x = parse_key_set(R"({"keys":[7,{)" + members + "}]}");
  return x ? x->size() : 0;
}

std::string rsa_members(std::size_t bytes, const std::string& e = "AQAB") {
  return R"("kty":"RSA","e":")" + e + R"(","n":")"
         + to_base64url(std::string(bytes, '\xff')) + '"';
}

TEST(jwt_rules_test, accepts_one_spelling_of_base64url) {
  EXPECT_EQ(from_base64url("-_8"), "\xfb\xff");
  for (const auto* text : {"+/8", "-_8=", "-_9", "-_\n8", "A"})
    EXPECT_FALSE(from_base64url(text)) << text;
}

TEST(jwt_rules_test, rejects_ambiguous_json) {
  EXPECT_TRUE(parse_object(R"( {"a":{"a":[1,1]},"A":null} )"));
  for (const auto* text : {R"({"a":1,"\u0061":1})", "{}{}", "[]", "null", ""})
    EXPECT_FALSE(parse_object(text)) << text;
  EXPECT_FALSE(parse_object(R"({"a":)" + std::string(99, '[')
                            + std::string(99, ']') + '}'));
}

TEST(jwt_rules_test, needs_two_dates_within_the_longest_life) {
  const std::string ann = R"("sub":"ann",)";
  EXPECT_EQ(cause_of_claims(ann + R"("iat":1e3,"exp":87400.9)"), "");
  EXPECT_EQ(cause_of_claims(ann + R"("iat":1000,"exp":87401)"),
            "life_too_long");
  EXPECT_EQ(cause_of_claims(ann + R"("iat":1000)"), "missing_claim");
  EXPECT_EQ(cause_of_claims(ann + R"("exp":1000)"), "missing_claim");
  for (const auto* date : {"\"1500\"", "-1", "1e300", "1e999", "null"})
    EXPECT_EQ(cause_of_claims(ann + dated + "\"nbf\":" + date), "malformed");
}

TEST(jwt_rules_test, allows_60_seconds_of_leeway) {
  const auto x = *parse_claims('{' + dated + R"("sub":"a"})", {});
  EXPECT_EQ(check_times(*x, 939'999), rejection::not_yet_valid);
  EXPECT_FALSE(check_times(*x, 940'000));
  EXPECT_FALSE(check_times(*x, 2'059'999));
  EXPECT_EQ(check_times(*x, 2'060'000), rejection::expired);
  const auto later
    = *parse_claims('{' + dated + R"("sub":"a","nbf":1500})", {});
  EXPECT_EQ(check_times(*later, 1'439'999), rejection::not_yet_valid);
}

TEST(jwt_rules_test, checks_issuer_audience_and_uid) {
  option_sections::jwt rules;
  rules.issuer = "i";
  rules.audience = "a";
  rules.uid_claim = "u";
  const auto cause = [&rules](const std::string& members) {
    return cause_of_claims(dated + members, rules);
  };
  EXPECT_EQ(cause(R"("iss":"i","aud":["b","a"],"u":"ann")"), "");
  EXPECT_EQ(cause(R"("iss":["i"],"aud":"a","u":"ann")"), "wrong_issuer");
  EXPECT_EQ(cause(R"("iss":"i","aud":{"x":"a"},"u":"ann")"), "wrong_audience");
  EXPECT_EQ(cause(R"("iss":"i","u":"ann")"), "wrong_audience");
  EXPECT_EQ(cause(R"("iss":"i","aud":"a","sub":"ann")"), "missing_claim");
  for (const std::string uid :
       {R"("a@b.c")", R"("")", R"("a\u0000")", R"("a\ud800")", R"("a____cmd")",
        "7.5", "-7", "7e1", "true"})
    EXPECT_EQ(cause(R"("iss":"i","aud":"a","u":)" + uid), "invalid_uid") << uid;
}

TEST(jwt_rules_test, keeps_every_digit_of_a_numeric_uid) {
  const auto x = parse_claims('{' + dated + R"("sub":9007199254740993})", {});
  EXPECT_EQ((*x)->uid, "9007199254740993");
}

TEST(jwt_rules_test, accepts_each_audience_and_one_with_a_comma) {
  option_sections::jwt rules;
  rules.audience = "a, b,,";
  const auto cause = [&rules](const std::string& x) {
    return cause_of_claims(dated + R"("sub":"u","aud":")" + x + '"', rules);
  };
  for (const auto* x : {"a", "b", "a, b,,"})
    EXPECT_EQ(cause(x), "") << x;
  for (const auto* x : {"", " b", "a, b"})
    EXPECT_EQ(cause(x), "wrong_audience") << x;
}

TEST(jwt_rules_test, reads_pem_and_rejects_a_private_or_cut_key) {
  const std::string start = "-----BEGIN PUBLIC KEY-----\n  MCowBQYDK2VwAyEA"
                            "WGZmZmZmZmZmZmZmZmZmZmZmZmZmZmZmZmZmZmZmZmY=\n";
  const auto whole = start + "-----END PUBLIC KEY-----\n";
  EXPECT_EQ(parse_key_file(whole)->at(0).family, key_family::ed25519);
  EXPECT_EQ(parse_key_file("# " + whole + whole)->size(), 1U);
  EXPECT_FALSE(parse_key_file(whole + start));
  EXPECT_FALSE(parse_key_set(whole));
  EXPECT_TRUE(parse_key_file("-----BEGIN EC PRIVATE KEY-----\n")
                .error()
                .starts_with("it has a private key"));
}

TEST(jwt_rules_test, the_digest_of_keys_ignores_their_order) {
  const key a{.material = "a"};
  const key b{.material = "b"};
  EXPECT_EQ(digest_of({a, b}), digest_of({b, a}));
  EXPECT_NE(digest_of({a, b}), digest_of({a}));
}

TEST(jwt_rules_test, revokes_only_tokens_of_an_earlier_second) {
  user_view view;
  view.revoked_s = revoked_at(revoke_tokens("ann", 1'000'999, hours{1}).name);
  EXPECT_EQ(check_user({.uid = "ann", .issued_s = 999}, view),
            rejection::revoked);
  EXPECT_FALSE(check_user({.uid = "ann", .issued_s = 1'000}, view));
}

TEST(jwt_rules_test, takes_a_new_name_after_a_token_from_the_future) {
  claims x;
  x.uid = "ann";
  x.name = "Ann";
  x.issued_s = 1'000;
  user_view view;
  view.claimed_name = "Anne";
  view.claimed_at_s = 1'060;
  EXPECT_FALSE(profile_update(x, view, nullptr, 1'000'000));
  view.claimed_at_s = 30'000;
  const auto update = profile_update(x, view, nullptr, 1'000'000);
  ASSERT_TRUE(update);
  EXPECT_EQ(update->claimed_at_s, 30'000U) << "the replicas must accept it";
}

TEST(jwt_rules_test, publishes_no_mail_address_as_a_name) {
  claims x;
  user_view view;
  for (const auto* name : {"ann@example.com", "Ann Lee <ann@a.example>"}) {
    x.name = name;
    EXPECT_FALSE(profile_update(x, view, nullptr, 0)) << name;
  }
  view.claimed_name = "ann@example.com";
  EXPECT_FALSE(profile_update(x, view, nullptr, 0)) << "the user's own name";
  view.shows_claimed_name = true;
  EXPECT_EQ(profile_update(x, view, nullptr, 0).value().change.name, "");
  for (const auto* name :
       {"@ann.lee", "Ann @acme.io", "ann@home Jr.", "a@b."}) {
    x.name = name;
    EXPECT_EQ(profile_update(x, view, nullptr, 0).value().change.name, name);
  }
}

TEST(jwt_rules_test, moves_a_future_revocation_to_the_present) {
  EXPECT_FALSE(is_future_revocation(1'060, 1'000'999));
  EXPECT_TRUE(is_future_revocation(1'061, 1'000'999));
  const auto x = revoke_tokens("ann", 9'000'000, hours{2});
  EXPECT_EQ(moved_revocation(x.name, x.value, 1'000'000),
            revoke_tokens("ann", 1'000'000, hours{2}));
  const auto all = revoke_all_tokens(9'000);
  EXPECT_EQ(moved_revocation(all.name, all.value, 1'000'000),
            revoke_all_tokens(1'000));
}

TEST(jwt_rules_test, keeps_a_revocation_while_a_token_can_be_valid) {
  const auto x = revoke_tokens("ann", 1'000'000, hours{2});
  EXPECT_EQ(x.name.find("ann"), std::string::npos);
  EXPECT_LT(revoke_tokens("ann", 1'001'000, hours{2}).name, x.name);
  EXPECT_FALSE(is_obsolete_revocation(x.name, x.value, 8'260'000, hours{1}));
  EXPECT_TRUE(is_obsolete_revocation(x.name, x.value, 8'261'000, hours{1}));
  EXPECT_FALSE(is_obsolete_revocation(x.name, x.value, 8'261'000, hours{3}));
  EXPECT_FALSE(is_obsolete_revocation(x.name, x.value, 0, hours{1}));
}

TEST(jwt_rules_test, closes_at_the_expiry_but_not_within_an_hour) {
  const claims x{.uid = "ann", .expires_s = 10'000};
  EXPECT_EQ(connection_time_ms(x, {}, 0, 0), 10'000'000);
  EXPECT_EQ(connection_time_ms(x, {}, 9'000'000, 30'000), 3'630'000);
  EXPECT_EQ(connection_time_ms(x, {}, 9'000'000, 30'001), 3'600'000);
}

TEST(jwt_rules_test, takes_only_long_secrets) {
  const std::string line(32, 's');
  const auto two = parse_secrets("\n " + line + "\r\n" + line + 'x');
  ASSERT_EQ(two->size(), 2U);
  EXPECT_EQ(two->front().material, line);
  for (const auto& text : {line.substr(1), std::string{"\n"}, "# " + line,
                           "-----BEGIN " + line, line + R"("kty")"})
    EXPECT_FALSE(parse_secrets(text)) << text;
}

TEST(jwt_rules_test, a_reload_kept_a_secret_that_was_commented_out) {
  const std::string line(32, 's');
  EXPECT_FALSE(parse_secrets(line + "\n;" + line));
  EXPECT_EQ(remaining_secrets(line + "\n;" + line)->size(), 1U);
  EXPECT_EQ(remaining_secrets('#' + line)->size(), 0U);
  EXPECT_FALSE(remaining_secrets("short"));
}

TEST(jwt_rules_test, a_key_set_without_usable_keys_is_well_formed) {
  for (const auto* text : {R"({"keys":[]})", R"({"keys":[{"kty":"OKP"}]})",
                           "\xef\xbb\xbf{\"keys\":[]}"}) {
    const auto set = parse_key_set(text);
    ASSERT_TRUE(set) << text;
    EXPECT_NE(problem_of_key_set(*set), "");
  }
  EXPECT_FALSE(parse_key_set(R"({"error":"busy"})"));
}

TEST(jwt_rules_test, skips_weak_keys_and_those_for_other_uses) {
  EXPECT_EQ(usable_keys(rsa_members(256)), 1U);
  EXPECT_EQ(usable_keys(rsa_members(255)), 0U);
  EXPECT_EQ(usable_keys(rsa_members(1'025)), 0U);
  EXPECT_EQ(usable_keys(rsa_members(256, "AQ")), 0U);
  for (const auto* more :
       {R"(,"alg":"RSA-OAEP")", R"(,"use":"enc")", R"(,"key_ops":["encrypt"])"})
    EXPECT_EQ(usable_keys(rsa_members(256) + more), 0U) << more;
  EXPECT_EQ(usable_keys(R"("kty":"oct","k":")" + std::string(44, 'A') + '"'),
            0U);
  EXPECT_EQ(usable_keys(R"("kty":"EC","crv":"P-256","x":"AQ","y":"AQ")"), 0U);
}

TEST(jwt_rules_test, limits_the_failures_of_each_network) {
  failure_limit limit{2};
  for (const auto* ip : {"10.0.0.1", "::ffff:10.0.0.1", "fd00::1", "fd00::2"}) {
    EXPECT_FALSE(limit.is_blocked(ip, 0)) << ip;
    limit.note_failure(ip, 0);
  }
  EXPECT_TRUE(limit.is_blocked("10.0.0.1", 29'999));
  EXPECT_TRUE(limit.is_blocked("fd00::3", 0));
  EXPECT_FALSE(limit.is_blocked("10.0.0.1", 30'000));
  EXPECT_FALSE(limit.is_blocked("10.0.0.2", 0));
  EXPECT_FALSE(limit.is_blocked("fd00:0:0:1::1", 0));
  limit.sweep(60'000);
  EXPECT_EQ(limit.size(), 0U);
  failure_limit off{0};
  off.note_failure("10.0.0.1", 0);
  EXPECT_EQ(off.size(), 0U);
}

TEST(jwt_rules_test, a_full_cache_forgets_the_oldest_tokens) {
  claims_cache cache{4 * claims_cache::entry_bytes};
  for (const auto first : {1, 2, 3, 4, 5})
    cache.add({static_cast<std::byte>(first)}, std::make_shared<claims>());
  EXPECT_FALSE(cache.find({std::byte{2}}));
  EXPECT_TRUE(cache.find({std::byte{3}}));
  EXPECT_TRUE(cache.find({std::byte{5}}));
}

} // namespace
} // namespace jindou::actors::jwt
