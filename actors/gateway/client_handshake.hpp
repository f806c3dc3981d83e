#pragma once

#include "actors/gateway/client_input.hpp"
#include "actors/gateway/io_loop.hpp"
#include "actors/net/byte_stream.hpp"
#include "messages/pools/session.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

namespace jindou::actors {

/// What a handshake sets up and its session goes on with.
struct client_link {
  byte_stream stream;
  client_input input;
  session_transport transport;
  connection_gate::origin counted; // by the gate
};

/// The way of a connection to its login: PROXY header, TLS, WebSocket upgrade
/// and CONNECT, as far as its listener speaks them, each within its time.
/// Counts and logs why one fails. Io thread.
class client_handshake {
public:
  enum class stage : std::uint8_t { proxy_header, tls, upgrade, connect };

  /// What the session does next.
  struct step {
    enum class action : std::uint8_t { read, write, close, log_in };

    action next = action::read;
    client_input::reaction reaction = {};
    client_input::greeting greeting = {}; // for `log_in`
  };

  client_handshake(io_loop& loop, client_link& link,
                   const boost::asio::ip::tcp::endpoint& peer,
                   listener_kind kind);

  /// Takes the first step.
  step start();

  /// Goes on with what was read; in `stage::tls`, which reads by itself, with
  /// nothing.
  step take(std::span<std::byte> bytes);

  stage reached() const {
    return stage_;
  }

  /// Of the stage. Steady clock.
  std::int64_t deadline_ms() const {
    return deadline_ms_;
  }

private:
  void enter(stage next, std::chrono::nanoseconds time);
  step on_proxy_header();
  step begin_stream();
  step shake_hands();
  step begin_frames();
  step on_upgrade();
  step on_connect(std::span<std::byte> bytes);
  step break_off(std::string_view violation);
  bool count_forwarded(std::string_view forwarded, std::uint16_t port);
  void come_from(const boost::asio::ip::address& who, std::uint16_t port);
  bool count();

  io_loop& loop_;
  client_link& link_;
  boost::asio::ip::address address_; // the client, or its proxy until we hear
  byte_vector pending_;              // of the PROXY header or the upgrade
  std::int64_t deadline_ms_ = 0;
  stage stage_ = stage::proxy_header;
  const listener_kind kind_;
  bool is_demo_ = false; // opened by the demo page
};

} // namespace jindou::actors
