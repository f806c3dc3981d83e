#include "cluster/link/basp/dialer.hpp"

#include <cerrno>
#include <memory>
#include <netdb.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <system_error>
#include <unistd.h>

namespace jindou::cluster::link {

namespace {

/// Resolves `x` and returns a socket for the first IP address for which `use`
/// succeeds. `verb` names the operation in the error message.
result<int, socket_error> first_socket(const std::string& verb,
                                       const peer::address& x,
                                       bool (*use)(int, const addrinfo&)) {
  auto cannot = "cannot " + verb + " " + to_string(x) + ": ";
  addrinfo wanted{};
  wanted.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  auto port = std::to_string(x.port);
  if (auto code = ::getaddrinfo(x.host.c_str(), port.c_str(), &wanted, &found))
    return socket_error{cannot + ::gai_strerror(code), true};
  std::unique_ptr<addrinfo, void (*)(addrinfo*)> all{found, ::freeaddrinfo};
  auto why = 0;
  auto missing = false;
  for (; found != nullptr; found = found->ai_next) {
    auto fd = ::socket(found->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (fd >= 0 && use(fd, *found))
      return fd;
    why = errno == EINPROGRESS ? ETIMEDOUT : errno;
    missing = missing || why == EADDRNOTAVAIL;
    if (fd >= 0)
      ::close(fd);
    // If the port is in use, do not try the next address. Otherwise peers could
    // reach the process that owns the port instead of this node.
    if (why == EADDRINUSE)
      break;
  }
  return socket_error{cannot + std::generic_category().message(why),
                      missing && why != EADDRINUSE};
}

} // namespace

result<int, socket_error> dial(const peer::address& to) {
  return first_socket("reach", to, [](int fd, const addrinfo& x) {
    timeval limit{1, 0};
    return ::setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit) == 0
           && ::connect(fd, x.ai_addr, x.ai_addrlen) == 0;
  });
}

result<int, socket_error> listen_at(const peer::address& at) {
  return first_socket("listen on", at, [](int fd, const addrinfo& x) {
    int on = 1;
    return ::setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) == 0
           && ::bind(fd, x.ai_addr, x.ai_addrlen) == 0
           && ::listen(fd, SOMAXCONN) == 0;
  });
}

} // namespace jindou::cluster::link
