#pragma once

#include "actors/gateway/client_input.hpp"
#include "actors/gateway/io_loop.hpp"
#include "actors/gateway/send_window.hpp"
#include "actors/session/outbox.hpp"
#include "actors/session/unacked.hpp"
#include "messages/pools/session.hpp"

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

namespace jindou::actors {

/// What passes between a connection and other threads; it knows no socket and
/// alone holds the lock. Users and pushers leave frames and wishes, which the
/// io thread takes; requests go to the user, and are answered here if nobody
/// takes them. A base of `client_session`, so that both are one allocation.
class session_port : public session,
                     public std::enable_shared_from_this<session_port> {
public:
  ~session_port() override;

  connection_id id() const override {
    return id_;
  }

  io_port& io() override {
    return *loop_;
  }

  std::shared_ptr<const session_identity> identity() const override;
  void establish(session_identity who) override;
  void welcome(shared_bytes connack) override;
  void refuse(errc why, shared_bytes connack) override;
  void complain(errc why) override;
  pushed append(shared_bytes frames) override;
  void answered(std::size_t n) override;
  std::string take_request(std::uint32_t number) override;
  void close(wire::reason why, std::string_view text,
             std::chrono::milliseconds linger) override;
  void remember(unacked_recv x) override;
  std::optional<unacked_recv> acknowledge(message_id id) override;
  std::vector<unacked_recv> take_due(std::int64_t before_ms,
                                     std::int64_t now_ms,
                                     unsigned attempts_max) override;

  session_load load() const override;

  /// Tells the user that the socket is gone.
  void report_closed();

protected:
  /// What was asked for since the io thread last looked.
  struct wishes {
    bool established = false;
    bool overflow = false;
    errc refused = errc::none;   // the login
    errc complaint = errc::none; // about a SEND
    std::optional<std::chrono::milliseconds> close_after;
  };

  session_port(std::shared_ptr<io_loop> loop, connection_id id);

  // -- io thread: to the user -------------------------------------------------

  /// Has the CONNECT judged. False: it is not worth an answer.
  bool ask_login(client_input::greeting x);

  /// Answers the CONNECT for a user that has not.
  void refuse_login(errc why);

  /// How many more JSON-RPC requests without a number may be open.
  std::size_t requests_left() const;

  /// Passes on what was read at `read_us`.
  void hand_over(client_input::batch x, std::int64_t read_us);

  // -- io thread: to the client -----------------------------------------------

  /// Moves the frames that wait to the end of `to`; logs what was refused.
  wishes take(std::vector<shared_bytes>& to);

  /// The same for the last frames; wishes stay.
  void take_last(std::vector<shared_bytes>& to);

  /// Weighs a block of the io thread itself. False: it is not to be written.
  bool bypass(const shared_bytes& block);

  /// See `outbox::written`.
  void written(std::size_t bytes, std::size_t blocks);

  /// Takes no more frames, unless it is to `serve_on` and its backlog stays.
  void begin_end(bool serve_on, bool drop_waiting);

  /// The socket is gone: lets go of all frames and tells who must know.
  void on_closed();

  const std::shared_ptr<io_loop> loop_;
  send_window window_;

private:
  using guard_type = std::unique_lock<std::mutex>;
  void tell(guard_type guard);
  void overflow(guard_type guard);
  void say_last(guard_type guard, shared_bytes frames,
                std::chrono::milliseconds linger);
  void acknowledge_all(const std::vector<message_id>& ids);
  void deliver(user_batch x, std::int64_t read_us = 0);
  void on_failure(const user_batch& x, errc outcome);
  void answer_all(const user_batch& x, errc outcome);

  const connection_id id_;

  // set once
  std::string uid_; // of the CONNECT
  std::uint8_t client_version_ = 0;
  bool asked_user_ = false; // who hears of the end, then
  std::atomic<bool> has_identity_{false};
  std::shared_ptr<const session_identity> identity_;

  mutable std::mutex mx_;
  std::unique_ptr<open_requests> requests_; // from a CONNECT in JSON-RPC on
  outbox outbox_;
  unacked unacked_;
  wishes wishes_;
  bool ending_ = false;    // takes no more frames
  bool said_last_ = false; // but serves until the end if that is to come later
};

} // namespace jindou::actors
