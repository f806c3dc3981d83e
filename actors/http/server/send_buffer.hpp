#pragma once

#include <boost/asio/ip/tcp.hpp>

#include <cstdint>
#include <linux/sockios.h>
#include <sys/ioctl.h>

namespace jindou::actors::http {

/// Returns how many written bytes the peer has not acknowledged yet, or 0 if
/// the socket is closed.
inline std::int64_t undelivered_bytes(boost::asio::ip::tcp::socket& socket) {
  int res = 0;
  return ::ioctl(socket.native_handle(), SIOCOUTQ, &res) == 0 ? res : 0;
}

} // namespace jindou::actors::http
