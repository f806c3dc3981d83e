#pragma once

#include "actors/pools/user/logins/login.hpp"

namespace jindou::actors {

/// The handler of the Connect chain that accepts a JWT if no stored token
/// matches. It is in the chain only if JWT login is on.
class jwt_handler {
public:
  static step run(login& x);

private:
  /// The verifier wakes the user actor when it has checked the signature.
  static step ask_verifier(login& x);
};

} // namespace jindou::actors
