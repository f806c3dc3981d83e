#pragma once

#include "actors/inspection/stored/stored_reads.hpp"

#include <string>

namespace jindou::actors::inspection {

/// Lists the devices of a user that have a device token or are revoked.
waiting<table> list_device_tokens(shell_call& call, std::string uid);

} // namespace jindou::actors::inspection
