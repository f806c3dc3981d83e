#include "apps/shell/first_look.hpp"

#include "apps/shell/patience.hpp"
#include "messages/basics/result.hpp"

#include <array>
#include <cerrno>
#include <chrono>
#include <fcntl.h>
#include <future>
#include <memory>
#include <netdb.h>
#include <poll.h>
#include <string_view>
#include <sys/socket.h>
#include <system_error>
#include <thread>
#include <unistd.h>
#include <utility>

namespace jindou::shell {

namespace {

using namespace std::chrono_literals;
using milliseconds = std::chrono::milliseconds;

class tcp_socket {
public:
  explicit tcp_socket(int family)
      : fd_(::socket(family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0)) {
    // nop
  }

  tcp_socket(const tcp_socket&) = delete;

  ~tcp_socket() {
    if (fd_ >= 0)
      ::close(fd_);
  }

  /// Returns 0 on success, or an errno value. The value is ETIMEDOUT if the
  /// connection is not established within `limit`.
  int connect(const addrinfo& to, milliseconds limit) const {
    if (::connect(fd_, to.ai_addr, to.ai_addrlen) == 0)
      return 0;
    if (errno != EINPROGRESS)
      return errno;
    if (!wait(POLLOUT, limit))
      return ETIMEDOUT;
    int error = 0;
    socklen_t size = sizeof(error);
    ::getsockopt(fd_, SOL_SOCKET, SO_ERROR, &error, &size);
    return error;
  }

  enum class read_result { nothing, end, something };

  /// Waits at most `limit` for data, and appends the received bytes to `to`.
  read_result read(std::string& to, milliseconds limit) const {
    std::array<char, 256> bytes{};
    if (!wait(POLLIN, limit))
      return read_result::nothing;
    auto n = ::recv(fd_, bytes.data(), bytes.size(), 0);
    if (n <= 0)
      return read_result::end;
    to.append(bytes.data(), static_cast<std::size_t>(n));
    return read_result::something;
  }

  void write(std::string_view text) const {
    static_cast<void>(::send(fd_, text.data(), text.size(), MSG_NOSIGNAL));
  }

private:
  bool wait(short what, milliseconds limit) const {
    pollfd x{fd_, what, 0};
    return wait_in_steps(limit, [&] {
      return ::poll(&x, 1, static_cast<int>(wait_step.count())) > 0;
    });
  }

  int fd_;
};

using resolved = result<std::shared_ptr<addrinfo>, std::string>;

resolved look_up(const address& at) {
  addrinfo wanted{};
  wanted.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  auto port = std::to_string(at.port);
  auto fault = ::getaddrinfo(at.host.c_str(), port.c_str(), &wanted, &found);
  if (fault != 0)
    return std::string{::gai_strerror(fault)};
  return std::shared_ptr<addrinfo>{found, ::freeaddrinfo};
}

/// A DNS lookup cannot be cancelled, so it runs on a thread of its own.
resolved resolve(const address& at) {
  std::packaged_task<resolved(const address&)> task{look_up};
  auto found = task.get_future();
  std::thread{std::move(task), at}.detach();
  if (wait_in_steps(silence_max, [&] {
        return found.wait_for(wait_step) == std::future_status::ready;
      }))
    return found.get();
  return "the DNS server has not responded" + for_too_long();
}

std::string unreachable(const std::string& where, int error) {
  // The stop hook of the Helm chart searches for the first three words.
  if (error == ECONNREFUSED)
    return "connection refused at " + where
           + ". Check that the node is running, and that its inspection.addr "
             "is this address.";
  if (error == ETIMEDOUT)
    return where
           + " did not accept the connection in time. A firewall may block it, "
             "the machine may be off, or the node may hang.";
  return where
         + " cannot be reached: " + std::generic_category().message(error);
}

/// Finds out which kind of server accepted the connection. Returns an empty
/// string if it looks like a node's shell port, or else an error message.
std::string identify_server(const tcp_socket& peer, const std::string& where) {
  using read_result = tcp_socket::read_result;
  constexpr auto other
    = ". Use the address in the node's inspection.addr (port 5301 by default).";
  std::string received;
  auto got = peer.read(received, 1s);
  if (got == read_result::nothing) {
    // An HTTP server waits for a request. A slow node ignores this one, because
    // it is shorter than a header of CAF.
    peer.write("GET / HTTP/1.0\r\n\r\n");
    got = peer.read(received, silence_max);
  }
  if (received.starts_with('\0'))
    return {}; // A CAF server begins with its handshake.
  if (received.starts_with("HTTP/"))
    return where + " is an HTTP server" + other;
  if (got == read_result::something)
    return where + " uses another protocol" + other;
  if (got == read_result::end)
    return where
           + " closes the connection. It requires TLS (--cert, --key, --ca), "
             "has too many shell connections, or is not a shell port"
           + other;
  return where + " accepts the connection but sends nothing" + for_too_long()
         + ". The node is stopped or hangs.";
}

} // namespace

std::string first_look(const address& at, bool tls) {
  const auto found = resolve(at);
  if (!found)
    return "cannot resolve the host name '" + at.host + "': " + found.error();
  tcp_socket peer{(*found)->ai_family};
  if (auto error = peer.connect(**found, silence_max); error != 0)
    return unreachable(to_string(at), error);
  return tls ? std::string{} : identify_server(peer, to_string(at));
}

} // namespace jindou::shell
