#pragma once

#include "messages/basics/result.hpp"
#include "messages/peers/peer_address.hpp"

#include <string>

/// Sockets by name. Both block; CAF's own do so without a limit, in the one
/// actor that all dials go through, and do not say why they fail.
namespace jindou::cluster::link {

/// Gives each address of that name a second.
/// Errors: a sentence with the address.
result<int, std::string> dial(const peer::address& to);

/// Errors: as above.
result<int, std::string> listen_at(const peer::address& at);

} // namespace jindou::cluster::link
