#pragma once

#include "actors/user/login.hpp"

#include <optional>

namespace jindou::actors {

/// The handler of the Connect chain that accepts a JWT if no stored token
/// matches. It is in the chain only if JWT login is on.
class jwt_handler {
public:
  static step run(login& x);

private:
  /// Returns nothing if the verifier needs time. It then wakes the user actor.
  static std::optional<jwt::verdict> verdict_on(login& x);
};

} // namespace jindou::actors
