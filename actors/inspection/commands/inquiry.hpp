#pragma once

#include "actors/inspection/shell_call.hpp"

namespace jindou::actors::inspection {

/// Runs one `why` shell command, which explains what happened to a message. It
/// finds the message in the traces or in the store, reads the receivers of the
/// channel, and then responds. Its reads bypass the queue of the channel actor,
/// so it also works if that actor is paused or blocked.
/// Shape: the command has three arguments: the channel, the message and the
/// receiver's uid. The message is a sequence number, a message id or a client
/// message number.
waiting<table> run_why(shell_call& call);

} // namespace jindou::actors::inspection
