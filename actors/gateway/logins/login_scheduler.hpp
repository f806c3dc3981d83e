#pragma once

#include "actors/basics/net/socket_poller.hpp"
#include "actors/gateway/gateway_options.hpp"
#include "actors/gateway/logins/login_admission.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>

namespace jindou::actors {

class client_session;
using client_session_ptr = std::shared_ptr<client_session>;

/// Decides when the new connections of one I/O thread may use the processor.
/// Established connections come first, then TLS handshakes that have begun, and
/// then new logins while the login window has room. Use it only on that thread.
class login_scheduler {
public:
  login_scheduler(socket_poller& poller, const gateway_options& options)
      : poller_(poller), options_(options) {
    // nop
  }

  /// True if a login may start at once, without `enqueue`.
  bool is_free() const {
    return queue_.empty() && has_room() && !in_storm();
  }

  /// True for some seconds after connections had to wait, or after more of them
  /// arrived within one tick than the window holds.
  bool in_storm() const {
    return storm_ticks_left_ > 0;
  }

  /// Counts a new connection.
  void on_accepted();

  /// Calls `end_wait` of the session later.
  void enqueue(client_session_ptr x);

  /// Lets a TLS handshake continue after the sockets that are ready.
  void postpone_handshake(client_session_ptr x);

  /// Counts a login in the window.
  login_window::ticket begin_login() {
    return window_.begin();
  }

  /// Frees the place of a login for the next one.
  void end_login(login_window::ticket x);

  /// Rejects the connections that cannot be admitted in time.
  void on_tick(std::int64_t now_ms);

  /// Drops all sessions, because they keep their I/O loop alive.
  void clear();

private:
  bool has_room() const;
  bool has_work() const;
  void schedule();
  void run_slice();

  socket_poller& poller_;
  const gateway_options& options_;
  login_window window_;
  login_queue<client_session_ptr> queue_;
  std::deque<client_session_ptr> handshakes_;
  std::size_t accepted_ = 0; // In this tick.
  int storm_ticks_left_ = 0;
  bool scheduled_ = false;
};

} // namespace jindou::actors
