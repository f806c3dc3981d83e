#pragma once

#include "actors/inspection/shell_call.hpp"

namespace jindou::actors::inspection {

/// Runs `find SENDER --to RECEIVER`. It lists the stored and the rejected
/// messages that are nearest to `--at`, or else the newest ones.
waiting<table> find_sent(shell_call& call);

} // namespace jindou::actors::inspection
