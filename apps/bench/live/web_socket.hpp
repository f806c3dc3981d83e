#pragma once

#include "actors/basics/net/socket_poller.hpp"
#include "apps/cli/connection/stream.hpp"

#include <openssl/ssl.h>

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace jindou::bench {

/// What all WebSockets of the thread share.
struct web_loop {
  actors::socket_poller poller;
  std::string buffer = std::string(256 << 10, '\0');
  /// Null means no TLS. The server's certificate is not checked.
  std::shared_ptr<SSL_CTX> tls;
  /// The time of the last read. Units: nanoseconds of the steady clock.
  std::int64_t read_ns = 0;
};

/// A WebSocket client for a server on this machine. It shares the cores with
/// that server, so it makes only one system call for each read, unlike Asio.
class web_socket : actors::socket_poller::handler {
public:
  explicit web_socket(web_loop& loop) : loop_(loop) {
    // nop
  }

  web_socket(const web_socket&) = delete;
  virtual ~web_socket() = default;

  /// `on_open` or `on_closed` follows.
  void connect(const client::endpoint& to);

  /// Sends a short text. It closes the connection if the socket is full.
  void send(std::string_view text);

protected:
  virtual void on_open() = 0;
  virtual void on_text(std::string_view text) = 0;
  virtual void on_closed() = 0;

private:
  enum class stage : std::uint8_t { connecting, upgrading, open, closed };

  void on_ready(actors::socket_poller::event what) override;
  void shake_hands();
  void write(byte_span bytes);
  bool read();
  void take(std::string_view input);
  void close();

  web_loop& loop_;
  actors::descriptor socket_;
  std::unique_ptr<SSL, void (*)(SSL*)> tls_{nullptr, SSL_free};
  /// The start of an incomplete frame.
  std::string rest_;
  stage stage_ = stage::connecting;
};

} // namespace jindou::bench
