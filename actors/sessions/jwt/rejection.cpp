#include "actors/sessions/jwt/rejection.hpp"

#include <array>

namespace jindou::actors::jwt {

namespace {

struct rejection_row {
  std::string_view name;
  std::string_view advice;
  errc error = errc::auth_failed;
};

/// The rows have the order of the enum.
constexpr auto rejection_rows = std::to_array<rejection_row>({
  {"malformed", "the token is neither the stored token nor a well-formed JWT"},
  {"too_large", "the token is larger than jwt.token-bytes-max"},
  {"wrong_algorithm", "the header alg does not name the algorithm of the key"},
  {"critical_header", "the header crit is not supported"},
  {"unknown_key", "the key set has no key for this token"},
  {"bad_signature", "the signature does not match any key"},
  {"missing_claim", "the token needs the claims exp and iat, and the uid"},
  {"expired", "the token has expired, according to its claim exp"},
  {"not_yet_valid", "iat or nbf is in the future. Both count seconds"},
  {"life_too_long", "exp and iat are more than jwt.life-max apart"},
  {"wrong_issuer", "the claim iss differs from jwt.issuer"},
  {"wrong_audience", "the claim aud does not name jwt.audience"},
  {"invalid_uid", "the claim jwt.uid-claim is not a valid uid"},
  {"wrong_uid", "the token belongs to another uid"},
  {"reserved_uid", "the manager and system accounts cannot use a JWT"},
  {"revoked", "the token was issued before a logout, an erasure or a restore"},
  {"login_only", "the claim login_only limits this token to the login"},
  {"banned", "the user is banned", errc::banned},
  {"keys_unavailable", "the node must first fetch the key set again",
   errc::unavailable},
  {"too_many_failures", "too many logins from this address have failed",
   errc::rate_limited},
  {"busy", "too many tokens wait for their verification", errc::busy},
  {"store_unavailable", "the node cannot read the user's data now",
   errc::unavailable},
});

static_assert(rejection_rows.size() == rejection_count);

} // namespace

std::string_view name_of(rejection x) {
  return rejection_rows[static_cast<std::size_t>(x)].name;
}

std::string_view advice_for(rejection x) {
  return rejection_rows[static_cast<std::size_t>(x)].advice;
}

errc errc_of(rejection x) {
  return rejection_rows[static_cast<std::size_t>(x)].error;
}

} // namespace jindou::actors::jwt
