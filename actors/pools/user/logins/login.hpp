#pragma once

#include "actors/pools/handler_chain.hpp"
#include "actors/pools/user/user_options.hpp"
#include "actors/sessions/jwt/login_check.hpp"
#include "messages/pools/user.hpp"
#include "messages/pools/views.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>

namespace jindou::actors {

class user_state;

/// One CONNECT on its way through the Connect chain.
struct login {
  std::uint64_t events() const {
    return 1;
  }

  user_state* self = nullptr;
  user_delivery_ptr from;
  const connect_request* request = nullptr;
  std::size_t at = 0;
  bool asked = false;
  /// `evictions::count_of` in front of that question.
  std::uint32_t evictions = 0;
  std::shared_ptr<const user_view> view;
  session_identity who;
  wire::key_agreement keys;
  /// True if no stored token matches, so only a JWT can help.
  bool needs_jwt = false;
  jwt::login_check check;
  /// Not null once the verifier is asked. It is filled before the user wakes.
  std::shared_ptr<jwt::verdict> verified;
  /// Null unless the client logs in with a JWT.
  jwt::claims_ptr claims;
  std::optional<jwt::rejection> jwt_rejection;
};

/// Shape: `from` begins with a CONNECT.
login login_of(user_state* self, const user_delivery_ptr& from);

/// Decides who a client is, as v2 does. Pure: fills `who.level`.
/// Errors: `errc::auth_failed`, `errc::banned`.
errc authenticate(const user_services& services,
                  const wire::connect_frame& frame, const user_view& view,
                  session_identity& who);

/// The CONNACK of an accepted or refused login, as bytes for the wire of `to`.
shared_bytes connack_for(const user_services& services,
                         const connect_request& request, session& to,
                         errc verdict, const wire::key_agreement& keys);

/// Ends a login with a CONNACK, or without if it is `refused_in_silence`.
void refuse_login(const user_services& services, const login& x, errc why);

/// Version used with a client that offers `offered`.
constexpr std::uint8_t negotiated(std::uint8_t offered) {
  return offered < wire::latest_version ? offered : wire::latest_version;
}

/// Returns the IP address of a session's client, without the port.
inline std::string_view ip_of(const session& x) {
  const std::string_view address = x.transport().remote_address;
  return address.substr(0, address.rfind(':'));
}

} // namespace jindou::actors
