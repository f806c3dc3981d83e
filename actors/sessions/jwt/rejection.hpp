#pragma once

#include "messages/basics/errc.hpp"

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace jindou::actors::jwt {

/// Why a login with a JWT has failed.
enum class rejection : std::uint8_t {
  malformed,
  too_large,
  wrong_algorithm,
  critical_header,
  unknown_key,
  bad_signature,
  missing_claim,
  expired,
  not_yet_valid,
  life_too_long,
  wrong_issuer,
  wrong_audience,
  invalid_uid,
  wrong_uid,
  reserved_uid,
  revoked,
  login_only,
  banned,
  // With the following causes, the same token can succeed later.
  keys_unavailable,
  too_many_failures,
  busy,
  store_unavailable,
};

constexpr std::size_t rejection_count
  = static_cast<std::size_t>(rejection::store_unavailable) + 1;

/// Returns the name that logs and metrics use. Never change these names.
std::string_view name_of(rejection x);

/// Returns one sentence for a developer. It is safe to send it to the client.
std::string_view advice_for(rejection x);

/// Returns `auth_failed`, `banned`, or an error that is `retryable`.
errc errc_of(rejection x);

/// True if the token names a key that the node lacks. Anybody can invent such a
/// token, so it must raise no alert. `JindouJwtFetchFailing` reports a key set
/// that cannot be fetched.
constexpr bool is_about_key(rejection x) {
  return x == rejection::unknown_key || x == rejection::keys_unavailable;
}

} // namespace jindou::actors::jwt
