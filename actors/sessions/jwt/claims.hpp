#pragma once

#include "actors/basics/json/json_tree.hpp"
#include "actors/sessions/jwt/algorithm.hpp"
#include "actors/sessions/jwt/rejection.hpp"
#include "messages/basics/ids.hpp"
#include "messages/basics/result.hpp"
#include "messages/options.hpp"
#include "messages/pools/views.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// The rules for the claims of a token. Pure.
namespace jindou::actors::jwt {

/// What a token says about its user. Units: seconds since 1970.
struct claims {
  std::string uid;
  /// It has no value without the claim `device_level`.
  std::optional<device_level> level = {};
  /// `iat`, plus `jwt.iat-backdate` for a token of the key set.
  std::int64_t issued_s = 0;
  /// The later of `issued_s` and `nbf`.
  std::int64_t not_before_s = 0;
  std::int64_t expires_s = 0;
  /// These two are as long as the signer has made them.
  std::optional<std::string> name = {};
  std::optional<std::string> picture = {};
  /// True if the client API must reject the token.
  bool login_only = false;
  /// The groups that a guest may watch. It is empty for a user.
  std::vector<std::string> guest_of = {};
};

using claims_ptr = std::shared_ptr<const claims>;
using verdict = result<claims_ptr, rejection>;

/// Parses the payload of a token, and checks all that does not change while the
/// node runs. So its result may be cached.
verdict parse_claims(std::string_view payload,
                     const option_sections::jwt& rules,
                     key_family signed_with = key_family::secret);

/// Returns the whole seconds of a NumericDate, which may have a fraction.
std::optional<std::int64_t> date_in(const json_node& x);

/// Returns the claim `jwt.uid-claim`, if it is a string or has only digits.
std::optional<std::string> uid_in(const json_node& all,
                                  const option_sections::jwt& rules);

/// Returns the first of the audiences in `jwt.audience`.
std::string_view first_audience(const option_sections::jwt& rules);

/// Checks `exp`, `iat` and `nbf`, each with `jwt_leeway`.
std::optional<rejection> check_times(const claims& x, std::int64_t now_ms);

/// Checks the ban and the last logout.
/// Shape: the view was read with `fetch_user::with_revocation`.
std::optional<rejection> check_user(const claims& x, const user_view& view);

/// Returns after how many milliseconds the node closes a connection that logs
/// in at `now_ms`. `random` is any random number.
std::int64_t connection_time_ms(const claims& x,
                                const option_sections::jwt& rules,
                                std::int64_t now_ms, std::uint32_t random);

} // namespace jindou::actors::jwt
