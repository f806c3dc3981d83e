#pragma once

#include "actors/pools/handler_chain.hpp"
#include "actors/pools/user/sending.hpp"

namespace jindou::actors {

/// The handler of the OnSend chain for the command `markRead`. It passes the
/// marks on, and removes the SEND from the batch. A mark is no message, so this
/// comes before the limits of SENDs, and a send ban does not stop it. It is in
/// the chain only if the client API is on.
class mark_handler {
public:
  static step run(sending& x);
};

} // namespace jindou::actors
