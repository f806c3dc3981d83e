#pragma once

#include "actors/basics/net/byte_stream.hpp"
#include "actors/gateway/client_input.hpp"
#include "actors/gateway/io_loop.hpp"
#include "messages/pools/session.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

namespace jindou::actors {

namespace websocket {
struct handshake;
} // namespace websocket

/// The parts of a connection that the handshake sets up and that the session
/// uses afterwards.
struct client_link {
  byte_stream stream;
  client_input input;
  session_transport transport;
  // The client address under which this connection is counted for the limit on
  // connections per address.
  connection_gate::origin counted;
};

/// Takes a connection through the stages before its login: PROXY header, TLS,
/// WebSocket upgrade and CONNECT. The listener decides which stages apply, and
/// each stage has a timeout. Failures are counted and logged with their cause.
/// Use it only on the I/O thread of the connection.
class client_handshake {
public:
  enum class stage : std::uint8_t { proxy_header, tls, upgrade, connect };

  /// The next action that the session must take.
  struct step {
    /// `wait` means that the session must enter the login queue.
    enum class action : std::uint8_t { read, write, close, wait, log_in };

    action next = action::read;
    client_input::reaction reaction = {};
    // The parsed CONNECT. It is set if `next` is `log_in`.
    client_input::parsed_connect login = {};
    // If this is set, the CONNECT gets this error and reaches no user actor.
    errc rejection = errc::none;
  };

  client_handshake(io_loop& loop, client_link& link,
                   const boost::asio::ip::tcp::endpoint& peer,
                   listener_kind kind);

  /// Starts the first stage of the handshake.
  step start();

  /// Starts with the response to the upgrade request that `x` has sent.
  step start_after(upgraded_socket& x);

  /// Continues the handshake with bytes from the socket. In `stage::tls`, pass
  /// no bytes, because TLS reads from the socket itself.
  step take(std::span<std::byte> bytes);

  /// Continues after `action::wait`.
  step admit();

  /// Ends the handshake after `action::wait`, because the node is busy.
  step reject();

  /// True between `action::wait` and `admit`. No timeout applies meanwhile.
  bool is_waiting() const {
    return waiting_;
  }

  stage reached() const {
    return stage_;
  }

  /// Returns the time at which the current stage times out. After the CONNECT,
  /// it is the deadline of the login.
  /// Units: milliseconds of the steady clock.
  std::int64_t deadline_ms() const {
    return deadline_ms_;
  }

private:
  void enter(stage next, std::chrono::nanoseconds time);
  step on_proxy_header();
  step begin_stream();
  step wait();
  step shake_hands();
  step begin_frames();
  step on_upgrade();
  step finish_upgrade(const websocket::handshake& x, byte_vector input);
  step on_connect(std::span<std::byte> bytes);
  step break_off(std::string_view violation);
  bool count_forwarded(std::string_view forwarded, std::uint16_t port);
  void come_from(const boost::asio::ip::address& who, std::uint16_t port);
  bool count();

  io_loop& loop_;
  client_link& link_;
  // The client's address. It is the proxy's address until the proxy has named
  // the client.
  boost::asio::ip::address address_;
  // The bytes of the PROXY header or the upgrade request received so far.
  byte_vector pending_;
  client_input::parsed_connect waiting_login_;
  std::int64_t waiting_since_ms_ = 0;
  std::int64_t deadline_ms_ = 0;
  stage stage_ = stage::proxy_header;
  const listener_kind kind_;
  bool waiting_ = false;
  bool is_demo_ = false; // True if the demo page opened this connection.
  // Which logins of JSON-RPC get the forms of v3.
  wire::jsonrpc::v3::offer offer_ = wire::jsonrpc::v3::offer::none;
};

} // namespace jindou::actors
