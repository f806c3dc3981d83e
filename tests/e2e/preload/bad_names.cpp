// Preloaded into a node by a test. It resolves two host names without a name
// server, and only to 127.0.0.1:
// - `several.test` has three addresses. The first one drops packets, and the
//   second one rejects connections.
// - The lookup of `hanging.test` never ends.

#include <arpa/inet.h>
#include <cerrno>
#include <cstdlib>
#include <dlfcn.h>
#include <netdb.h>
#include <string>
#include <unistd.h>

namespace {

/// Returns a port that accepts no connection. If it `drops`, it has a listener
/// whose queue is full, so the kernel ignores further attempts to connect.
std::string dead_port(bool drops) {
  sockaddr_in at{};
  at.sin_family = AF_INET;
  at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  auto* address = reinterpret_cast<sockaddr*>(&at);
  socklen_t size = sizeof at;
  auto listener = socket(AF_INET, SOCK_STREAM, 0);
  if (bind(listener, address, size) != 0 || (drops && listen(listener, 0) != 0)
      || getsockname(listener, address, &size) != 0)
    std::abort();
  for (int i = 0; drops && i < 4; ++i)
    if (connect(socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0), address, size)
          != 0
        && errno != EINPROGRESS)
      std::abort();
  return std::to_string(ntohs(at.sin_port));
}

} // namespace

// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): glibc
extern "C" int getaddrinfo(const char* name, const char* service,
                           const addrinfo* hints, addrinfo** found) {
  static auto* const real
    = reinterpret_cast<decltype(&getaddrinfo)>(dlsym(RTLD_NEXT, "getaddrinfo"));
  const std::string_view host = name != nullptr ? name : "";
  if (host == "hanging.test")
    for (;;)
      pause();
  if (host != "several.test")
    return real(name, service, hints, found);
  static const auto dropping = dead_port(true);
  static const auto rejecting = dead_port(false);
  for (const auto* port : {dropping.c_str(), rejecting.c_str(), service}) {
    if (real("127.0.0.1", port, hints, found) != 0)
      std::abort();
    found = &(*found)->ai_next;
  }
  return 0;
}
