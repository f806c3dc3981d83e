#pragma once

#include "actors/http/api/console/console_role.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::http {

/// One login to the web console.
struct console_session {
  /// The value of the cookie.
  std::string id = {};
  std::string csrf_token = {};
  /// The shell secret with which the commands of the session run.
  std::string secret = {};
  /// The name that the user gave for the log. It is not verified.
  std::string name = {};
  console_role role = console_role::look;
  /// The end of the session on the steady clock.
  std::int64_t ends_ms = 0;
};

/// The sessions of the web console on this node. Pure.
class console_sessions {
public:
  /// Each role has its own limit, so that logins with the look secret cannot
  /// end the session of an operator.
  static constexpr std::size_t per_role_max = 256;

  /// Adds a session. At the limit, this ends the oldest session of its role.
  void add(console_session x);

  /// Returns the session with this id, or null if it has ended. The pointer is
  /// valid until the next change.
  const console_session* find(std::string_view id, std::int64_t now_ms) const;

  void remove(std::string_view id);

private:
  /// In the order of login, which is also the order of expiry.
  std::vector<console_session> all_;
};

/// Compares a session id or a CSRF token in constant time.
bool same_random_id(std::string_view given, std::string_view wanted);

} // namespace jindou::actors::http
