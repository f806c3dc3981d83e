#pragma once

#include "actors/pools/handler_chain.hpp"
#include "actors/pools/user/sending.hpp"

namespace jindou::actors {

/// The handler of the OnSend chain for the command `watchPresence`. It passes
/// the list on, acknowledges the SEND and removes it from the batch. So neither
/// the back end nor a channel gets the command. It is in the chain only if the
/// client API is on.
class watch_handler {
public:
  static step run(sending& x);
};

} // namespace jindou::actors
