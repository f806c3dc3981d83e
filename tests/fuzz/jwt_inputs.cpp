#include "actors/basics/json/base64url.hpp"
#include "actors/sessions/jwt/claims.hpp"
#include "actors/sessions/jwt/token.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/system/crypto.hpp"
#include "tests/fuzz/target.hpp"

// Fuzzes the parsers of tokens, claims, key sets and secret files. A fuzzer
// cannot find valid base64url or a signature, so two choices encode and sign
// the input as a header or as claims.

namespace jindou::fuzz {

namespace jwt_target {
namespace {

namespace jwt = actors::jwt;

constexpr std::string_view secret = "0123456789abcdef0123456789abcdef";
constexpr std::string_view good_claims
  = R"({"sub":"ann","iss":"i","aud":["x","a"],"iat":1700000000,)"
    R"("nbf":1.7e9,"exp":1700000600.5,"device_level":1,"name":"\u4e2d"})";

/// The EC key is the base point of P-256. The RSA modulus is 2^2064 - 1.
std::string good_key_set() {
  return R"({"keys":[{"kty":"EC","crv":"P-256","kid":"e","key_ops":["verify"],)"
         R"("x":"axfR8uEsQkf4vOblY6RA8ncDfYEt6zOg9KE5RdiYwpY",)"
         R"("y":"T-NC4v4af5uO5-tKfA-eFivOM1drMV7Oy7ZAaDe_UfU"},)"
         R"({"kty":"RSA","alg":"RS256","use":"sig","e":"AQAB","n":")"
         + std::string(344, '_') + R"("}]})";
}

const jwt::key_list& all_keys() {
  static const auto res = [] {
    auto all = *jwt::parse_key_set(good_key_set());
    require(all.size() == 2);
    all.push_back(jwt::parse_secrets(secret)->front());
    return all;
  }();
  return res;
}

void check_claims(std::string_view payload) {
  option_sections::jwt rules;
  rules.issuer = "i";
  rules.audience = "a";
  const auto x = jwt::parse_claims(payload, rules);
  if (!x)
    return require(errc_of(x.error()) == errc::auth_failed);
  const auto& all = **x;
  require(!all.uid.empty() && !has_special_characters(all.uid));
  require(all.issued_s >= 0 && all.expires_s - all.issued_s <= 86'400);
  constexpr std::int64_t now_ms = 1'700'000'000'000;
  if (!check_times(all, now_ms))
    require(connection_time_ms(all, rules, now_ms, ~0U) <= 86'490'000);
}

void check_token(std::string_view token) {
  const auto x = jwt::parse_token(token);
  if (!x)
    return;
  require(std::string{x->signed_text} + '.' + actors::to_base64url(x->signature)
          == token);
  if (check_signature(*x, all_keys()))
    require(x->signed_with->family == jwt::key_family::secret
            && (x->signed_with->name != "HS256"
                || x->signature == hmac_sha256(secret, x->signed_text)));
  check_claims(x->payload);
}

void check_header(std::string_view header) {
  const auto text
    = actors::to_base64url(header) + '.' + actors::to_base64url(good_claims);
  const auto mac = hmac_sha256(secret, text);
  check_token(text + '.' + actors::to_base64url(mac));
  check_token(text + '.' + actors::to_base64url(mac + mac));
}

void check_keys(const result<jwt::key_list, std::string>& all, bool secrets) {
  if (!all)
    return require(!all.error().empty());
  require(!secrets || (!all->empty() && all->size() <= jwt::keys_max));
  for (const auto& x : *all)
    for (const auto* name : {"HS256", "RS256", "PS256", "ES256"})
      require((x.family == jwt::key_family::secret) == secrets
              && (x.public_key == nullptr) == secrets
              && x.material.size() >= jwt::secret_bytes_min
              && !x.verifies(*jwt::algorithm_named(name), "text",
                             std::string(64, '\0')));
}

void run(byte_span input) {
  const auto [which, rest] = choose(input, 5);
  const auto text = as_text(rest);
  if (which == 0)
    check_token(text);
  else if (which == 1)
    check_header(text);
  else if (which == 2)
    check_token(jwt::sign_hs256(secret, text));
  else if (which == 3)
    check_keys(jwt::parse_key_file(text), false);
  else
    check_keys(jwt::parse_secrets(text), true);
}

inputs seeds() {
  const auto seed = [](unsigned which, std::string_view text) {
    return chosen(which, as_bytes(text));
  };
  return {seed(0, jwt::sign_hs256(secret, good_claims)),
          seed(1, R"({"alg":"HS256","typ":"JWT","jwk":{"kty":"oct"}})"),
          seed(1, R"({"alg":"ES256","kid":"e"})"),
          seed(1, R"({"alg":"RS256","kid":"r"})"),
          seed(1, R"({"alg":"none","crit":["b64"]})"),
          seed(2, good_claims),
          seed(3, good_key_set()),
          seed(3, "-----BEGIN PUBLIC KEY-----\nMCowBQYDK2VwAyEA"
                  "WGZmZmZmZmZmZmZmZmZmZmZmZmZmZmZmZmZmZmZmZmY=\n"
                  "-----END PUBLIC KEY-----\n"),
          seed(4, std::string{secret} + "\r\n\n  " + std::string{secret})};
}

} // namespace
} // namespace jwt_target

const target jwt_inputs{"jwt_inputs", jwt_target::run, jwt_target::seeds};

} // namespace jindou::fuzz
