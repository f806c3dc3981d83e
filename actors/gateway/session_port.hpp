#pragma once

#include "actors/gateway/client_input.hpp"
#include "actors/gateway/io_loop.hpp"
#include "actors/gateway/send_window.hpp"
#include "actors/gateway/shared_traffic.hpp"
#include "actors/sessions/outbox.hpp"
#include "actors/sessions/unacked.hpp"
#include "actors/sessions/watcher_outbox.hpp"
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

/// The part of a connection that other threads can access. It owns the
/// connection's only lock and does not use the socket. User actors and pushers
/// queue frames and actions here, and the I/O thread takes them. Client
/// requests go to the user actor. If they cannot be delivered, this class sends
/// the error responses. It is a base class of `client_session`, so that both
/// need only one allocation.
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
  pushed append(shared_bytes frames, frame_count count) override;
  pushed offer(const watched_frames& x) override;
  void answered(std::size_t n) override;
  std::string take_request(std::uint32_t number) override;
  void close(wire::reason why, std::string_view text,
             std::chrono::milliseconds linger) override;
  void remember(unacked_recv x) override;
  std::optional<unacked_recv> acknowledge(message_id id) override;
  std::vector<unacked_recv> take_due(std::int64_t before_ms,
                                     std::int64_t now_ms,
                                     unsigned attempts_max) override;

  bool wants_message_updates() const override {
    return wants_updates_;
  }

  bool is_cut_off() const override {
    return closes_at_once_;
  }

  session_load load() const override;
  session_end ending() const override;

  /// Notifies the user actor that the connection is closed.
  void report_closed();

  /// True while the I/O thread has queued this session for a slice of a large
  /// push. Further frames then wake it again, so that they need not wait.
  std::atomic<bool> awaits_slice{false};

protected:
  /// The actions that other threads have requested since the I/O thread last
  /// called `take`.
  struct requested_actions {
    bool established = false;
    bool overflow = false;
    errc refused = errc::none; // The reason why the login was rejected.
    // The reason why a SEND was rejected, for the log.
    errc complaint = errc::none;
    std::optional<std::chrono::milliseconds> close_after;
  };

  session_port(std::shared_ptr<io_loop> loop, connection_id id);

  // -- io thread: to the user -------------------------------------------------

  /// Checks the CONNECT and passes it to the user actor, or rejects it. Returns
  /// false if the connection must be closed without a response. If `rejection`
  /// is set, a valid CONNECT gets that error.
  bool ask_login(client_input::parsed_connect x, errc rejection);

  /// Rejects the CONNECT when no response comes from the user actor.
  void refuse_login(errc why);

  /// Returns how many more JSON-RPC requests other than SEND and SUB can wait
  /// for a response.
  std::size_t requests_left() const;

  /// Handles the RECVACKs and opt-ins in `x` and passes the other requests to
  /// the user actor. `read_us` is the time at which they were read.
  void hand_over(client_input::batch x, std::int64_t read_us);

  // -- io thread: to the client -----------------------------------------------

  /// Appends the queued frames to `to` and returns the requested actions. It
  /// also logs rejected logins and SENDs.
  requested_actions take(std::vector<shared_bytes>& to);

  /// Appends the frames of watched chats to `to`. While the socket is full,
  /// they stay here, where they can still be skipped.
  void take_watched(std::vector<shared_bytes>& to, bool is_socket_full);

  /// Appends the queued frames to `to` and accepts no further frames. The
  /// requested actions stay pending.
  void take_last(std::vector<shared_bytes>& to);

  /// Counts bytes that the I/O thread writes directly, such as a pong, toward
  /// the limit on unsent output (the outbox). Returns false if the bytes must
  /// be dropped.
  bool bypass(const shared_bytes& block);

  /// Records that `bytes` bytes and `blocks` whole buffers were written to the
  /// socket or dropped. They no longer count toward the limit on unsent output.
  void written(std::size_t bytes, std::size_t blocks);

  /// Starts to close the connection. Further outgoing frames are accepted only
  /// if `serve_on` is true and the limit on unsent output was not exceeded.
  /// `drop_waiting` discards the queued frames.
  void begin_end(bool serve_on, bool drop_waiting);

  /// Records in the user history why the connection ends. Only the first call
  /// counts. `cause` must be static. Any thread may call it.
  void record_end(std::string_view cause,
                  wire::reason why = wire::reason::unknown,
                  std::string_view text = {});

  /// Counts and logs a protocol error, unless `what` is empty.
  void note_violation(std::string_view what);

  /// Cleans up after the socket has been closed: frees all frames, records a
  /// trace event and notifies the user actor.
  void on_closed();

  const std::shared_ptr<io_loop> loop_;
  send_window window_;
  /// True if another thread has requested a close without a grace period.
  std::atomic<bool> closes_at_once_{false};
  /// True once a watched chat has had frames for this session.
  std::atomic<bool> watches_{false};

private:
  using guard_type = std::unique_lock<std::mutex>;
  void wake_io_thread(guard_type guard);
  void overflow(guard_type guard);
  void queue_last_frames(guard_type guard, shared_bytes frames,
                         std::chrono::milliseconds linger);
  void deliver(user_batch x, std::int64_t read_us = 0);
  void on_failure(const user_batch& x, errc outcome);

  const connection_id id_;

  // The members up to `identity_` are set only once.
  std::string uid_; // The uid from the CONNECT.
  std::uint8_t client_version_ = 0;
  bool v3_forms_ = false;
  // True if the CONNECT went to the user actor. That actor must then be
  // notified of the close.
  bool asked_user_ = false;
  std::atomic<bool> has_identity_{false};
  std::shared_ptr<const session_identity> identity_;

  // Only the I/O thread writes these.
  shared_traffic in_;
  std::atomic<bool> wants_updates_{false};

  mutable std::mutex mx_;
  // The open JSON-RPC requests. Null unless the client connected with JSON-RPC.
  std::unique_ptr<open_requests> requests_;
  outbox outbox_;
  watcher_outbox watched_;
  unacked unacked_;
  traffic out_;
  requested_actions actions_;
  bool ending_ = false; // True if no further frames are accepted.
  // True if the final frames, such as a DISCONNECT, are queued. The client can
  // still be served until the grace period before the close (`linger`) ends.
  bool queued_last_ = false;
  std::unique_ptr<const session_end> end_; // Null before `record_end`.
};

} // namespace jindou::actors
