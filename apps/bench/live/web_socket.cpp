#include "apps/bench/live/web_socket.hpp"

#include "apps/bench/network/conductor.hpp"
#include "apps/bench/network/web_frames.hpp"

#include <openssl/err.h>

#include <cerrno>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <utility>

namespace jindou::bench {

using actors::socket_poller;

void web_socket::connect(const client::endpoint& to) {
  socket_ = actors::descriptor{
    ::socket(to.protocol().family(), SOCK_STREAM | SOCK_NONBLOCK, 0)};
  const int fd = socket_.get();
  if (fd < 0)
    return close();
  const int on = 1;
  ::setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  if (::connect(fd, to.data(), static_cast<socklen_t>(to.size())) != 0
      && errno != EINPROGRESS)
    return close();
  if (loop_.tls) {
    tls_.reset(SSL_new(loop_.tls.get()));
    SSL_set_fd(tls_.get(), socket_.get());
  }
  loop_.poller.await(socket_.get(), socket_poller::writable, *this);
}

void web_socket::send(std::string_view text) {
  byte_vector out;
  append_web_text(text, out);
  write(out);
}

void web_socket::on_ready(socket_poller::event /*what*/) {
  if (stage_ == stage::connecting)
    shake_hands();
  else
    while (read() && tls_ && SSL_has_pending(tls_.get()) == 1) {
      // OpenSSL has read ahead, so the socket does not report the rest.
    }
  if (stage_ != stage::closed)
    loop_.poller.await(socket_.get(), socket_poller::readable, *this);
}

void web_socket::shake_hands() {
  if (const auto res = tls_ ? SSL_connect(tls_.get()) : 1; res != 1) {
    if (SSL_get_error(tls_.get(), res) != SSL_ERROR_WANT_READ)
      close();
    return;
  }
  stage_ = stage::upgrading;
  byte_vector out;
  append_web_upgrade(out);
  write(out);
}

void web_socket::write(byte_span bytes) {
  if (stage_ == stage::closed)
    return;
  const auto n
    = tls_ ? SSL_write(tls_.get(), bytes.data(), static_cast<int>(bytes.size()))
           : ::send(socket_.get(), bytes.data(), bytes.size(), 0);
  if (n != std::ssize(bytes))
    close();
}

/// Returns false if nothing was read, or if the connection is closed.
bool web_socket::read() {
  auto& to = loop_.buffer;
  const auto n
    = tls_ ? SSL_read(tls_.get(), to.data(), static_cast<int>(to.size()))
           : ::recv(socket_.get(), to.data(), to.size(), 0);
  if (n > 0) {
    loop_.read_ns = now_ns();
    take({to.data(), static_cast<std::size_t>(n)});
    return stage_ != stage::closed;
  }
  const bool waits = tls_ ? SSL_get_error(tls_.get(), static_cast<int>(n))
                              == SSL_ERROR_WANT_READ
                          : n < 0 && errno == EAGAIN;
  if (!waits)
    close();
  return false;
}

void web_socket::take(std::string_view input) {
  auto joined = std::exchange(rest_, {});
  if (!joined.empty())
    input = joined.append(input);
  if (stage_ == stage::upgrading && take_web_upgrade(input)) {
    stage_ = stage::open;
    on_open();
  }
  while (stage_ == stage::open) {
    const auto text = take_web_frame(input);
    if (!text)
      break;
    on_text(*text);
  }
  rest_ = input;
}

void web_socket::close() {
  ERR_clear_error(); // It would count for the next connection.
  stage_ = stage::closed;
  loop_.poller.close(std::move(socket_));
  on_closed();
}

} // namespace jindou::bench
