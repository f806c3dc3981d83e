#pragma once

#include "messages/basics/result.hpp"
#include "messages/peers/peer_address.hpp"

#include <string>

/// Functions that resolve a host name and open a socket. Both block. CAF's own
/// functions are not used because they block without a timeout, run in one
/// actor that all connection attempts share, and do not report why they failed.
namespace jindou::cluster::link {

struct socket_error {
  /// Names the address and the cause.
  std::string text;
  /// True if the host name does not resolve, or if its address is not assigned
  /// to this machine. Both are normal for a while after a container has
  /// started.
  bool address_missing = false;
};

/// Connects to `to` and returns the socket. Tries each IP address of the host
/// for at most one second.
result<int, socket_error> dial(const peer::address& to);

/// Returns a socket that listens on `at`.
result<int, socket_error> listen_at(const peer::address& at);

} // namespace jindou::cluster::link
