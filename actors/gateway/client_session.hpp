#pragma once

#include "actors/gateway/frame_share.hpp"
#include "actors/gateway/io_loop.hpp"
#include "actors/gateway/logins/client_handshake.hpp"
#include "actors/gateway/send_pace.hpp"
#include "actors/gateway/session_port.hpp"

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>

namespace jindou::actors {

/// One client connection on its io thread: when it reads, writes and ends.
class client_session final : public session_port, socket_poller::handler {
public:
  client_session(std::shared_ptr<io_loop> loop, connection_id id,
                 descriptor socket, const boost::asio::ip::tcp::endpoint& peer,
                 listener_kind kind);

  const session_transport& transport() const override {
    return link_.transport;
  }

  /// Any thread.
  session_load load() const override;
  std::uint32_t silent_s() const override;

  /// Begins the handshake. `upgraded` is null unless the connection comes from
  /// the public port.
  void start(upgraded_socket* upgraded);

  /// Continues a handshake that has waited in the login queue, or rejects it in
  /// a way that makes the client try again.
  void end_wait(bool admitted);

  /// Does what the port was asked for and writes what waits.
  void flush();

  /// Reads from the socket that it has waited for.
  void read_now() {
    read_armed_ = false;
    on_readable();
  }

  /// Hands over more, since its turn among those with many SENDs has come.
  void go_on_in_bulk() {
    in_line_ = false;
    pump(true);
  }

  /// Looks at the time limits. False: it need not be watched any more.
  bool sweep(std::int64_t now_ms);

  /// Stops reading, and closes the connection when all requests that were read
  /// have their responses. It sends no DISCONNECT, so the client reconnects.
  void dismiss();

  /// True if the client has sent more than the session has taken.
  bool has_input(std::int64_t now_ms) const;

  bool is_ending() const {
    return dismissed_ || phase_ >= phase::closing;
  }

  /// Closes the socket at once.
  void shut();

  /// Where the io loop keeps it.
  std::size_t index = 0;

private:
  enum class phase : std::uint8_t {
    handshake,  ///< up to the CONNECT
    connecting, ///< the user judges the CONNECT; nothing is read
    open,       ///< logged in
    closing,    ///< writes its last words, reads only to see the end
    draining,   ///< has shut its side, waits for the client to do so
    closed,
  };

  void on_ready(socket_poller::event what) override;
  void await(socket_poller::event what);
  void arm_read();
  void on_readable();
  void take_input(std::span<std::byte> bytes);
  void on_no_bytes(byte_stream::verdict why);
  void follow(client_handshake::step x);
  void log_in(client_input::parsed_connect x, errc rejection);
  void react(client_input::reaction x);
  void pump(bool my_turn = false);
  bool pass_on(client_input::batch x);

  void say(byte_vector bytes);
  void write(bool is_traced = true);
  void write_with_watched();
  void arm_write();

  void begin_close(std::chrono::milliseconds linger = {},
                   bool serve_on = false);
  void leave(std::chrono::milliseconds linger);
  void wind_up();
  void end_now();
  void shed();
  void finish();
  void sweep_handshake(std::int64_t now_ms);
  void sweep_open(std::int64_t now_ms);
  void end_linger(std::int64_t now_ms);
  void time_out(std::string_view why);

  client_session_ptr self() {
    return std::static_pointer_cast<client_session>(shared_from_this());
  }

  descriptor socket_;
  client_link link_;
  std::unique_ptr<client_handshake> handshake_; // in that phase only
  std::int64_t deadline_ms_ = 0; // of a later phase, if it has one
  std::atomic<std::int64_t> last_input_ms_{0};
  std::atomic<bool> timed_out_{false};
  std::int64_t read_us_ = 0; // the same by a finer clock
  std::int64_t last_output_ms_ = 0;
  send_pace pace_;
  due_acks acks_;
  const std::uint32_t accepted_s_;
  login_window::ticket login_ticket_ = 0;
  phase phase_ = phase::handshake;
  std::uint8_t version_ = 0; // of the protocol, once it is open
  bool read_armed_ = false;
  bool write_armed_ = false;
  bool read_blocked_ = false;  // TLS must write before it can read
  bool bulk_ = false;          // sends all the time, or too fast
  bool in_line_ = false;       // waits for its turn among those
  bool leaving_ = false;       // open until the deadline only
  bool dismissed_ = false;     // the node stops, and its wave has come
  bool limits_unsent_ = false; // the kernel takes little that it cannot send
  bool heard_end_ = false;     // reads no more
  bool said_close_ = false;    // of WebSocket, which nothing may follow
};

} // namespace jindou::actors
