#pragma once

#include "messages/basics/result.hpp"
#include "messages/peers/peer_address.hpp"

#include <string>

/// Functions that resolve a host name and open a socket. Both block. CAF's own
/// functions are not used because they block without a timeout, run in one
/// actor that all connection attempts share, and do not report why they failed.
namespace jindou::cluster::link {

/// Connects to `to` and returns the socket. Tries each IP address of the host
/// for at most one second.
/// Errors: a message that names the address and the cause.
result<int, std::string> dial(const peer::address& to);

/// Returns a socket that listens on `at`.
/// Errors: a message that names the address and the cause.
result<int, std::string> listen_at(const peer::address& at);

} // namespace jindou::cluster::link
