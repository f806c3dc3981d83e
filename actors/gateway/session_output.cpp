// The functions with which the I/O thread empties the outbox of a
// `session_port`.

#include "actors/gateway/session_port.hpp"
#include "actors/sessions/session_events.hpp"
#include "messages/limits.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

namespace {

/// The maximum number of queued bytes for a client that has not logged in.
constexpr std::size_t before_login_bytes_max = 16 << 10;

} // namespace

session_port::requested_actions
session_port::take(std::vector<shared_bytes>& to) {
  std::unique_lock guard{mx_};
  outbox_.take(to);
  auto res = std::exchange(actions_, {});
  // If a session is kicked while its CONNACK waits for other nodes, postpone
  // the close. The client then gets the CONNACK before the DISCONNECT.
  if (!outbox_.is_open() && !ending_)
    actions_.close_after = std::exchange(res.close_after, std::nullopt);
  // After an overflow, also drop the frames that wait for the CONNACK.
  if (res.overflow)
    outbox_.drop_waiting();
  guard.unlock();
  if (res.refused != errc::none)
    loop_->complain(transport().remote_address, "login failed", res.refused,
                    uid_);
  if (res.complaint != errc::none)
    loop_->complain(transport().remote_address, "invalid SEND", res.complaint,
                    uid_);
  return res;
}

/// These frames get half of the outbox, so that they cannot make it overflow.
session::pushed session_port::offer(const watched_frames& x) {
  const auto most = loop_->state().crowded() ? limits::crowded_outbox_bytes
                                             : loop_->config().outbox_bytes_max;
  const std::lock_guard guard{mx_};
  if (ending_)
    return pushed::closed;
  watches_.store(true, std::memory_order_relaxed);
  const auto res = watched_.push(x, most / 2);
  if (res.has_skipped)
    loop_->stats().add(counter::watcher_skips);
  out_.add(x.messages, x.frames.size(), x.messages > 0);
  out_.add(x.events, 0, false);
  return res.wakes ? pushed::wake : pushed::queued;
}

void session_port::take_watched(std::vector<shared_bytes>& to,
                                bool is_socket_full) {
  const std::lock_guard guard{mx_};
  if (ending_ || is_socket_full)
    return watched_.hold();
  // A SUBACK may have come since `take`, and must not be overtaken.
  outbox_.take(to);
  const auto first = to.size();
  watched_.take(to);
  for (auto i = first; i < to.size(); ++i)
    outbox_.bypass(to[i]);
}

void session_port::take_last(std::vector<shared_bytes>& to) {
  std::lock_guard guard{mx_};
  ending_ = true;
  outbox_.take(to);
}

bool session_port::bypass(const shared_bytes& block) {
  std::unique_lock guard{mx_};
  auto most = loop_->config().outbox_bytes_max;
  if (!has_identity_)
    most = std::min(most, before_login_bytes_max);
  auto too_much = outbox_.weight() + block.size() > most;
  // If the outbox is full and holds a DISCONNECT, drop only the new bytes, so
  // that the client still receives the DISCONNECT.
  if (too_much && queued_last_)
    return false;
  outbox_.bypass(block);
  // The outbox overflows here if a client sends pings but never reads pongs.
  if (too_much && !ending_)
    overflow(std::move(guard));
  return true;
}

void session_port::written(std::size_t bytes, std::size_t blocks) {
  std::lock_guard guard{mx_};
  outbox_.written(bytes, blocks);
}

void session_port::begin_end(bool serve_on, bool drop_waiting) {
  std::lock_guard guard{mx_};
  ending_ = !serve_on || actions_.overflow;
  if (drop_waiting)
    outbox_.drop_waiting();
}

void session_port::record_end(std::string_view cause, wire::reason why,
                              std::string_view text) {
  const std::lock_guard guard{mx_}; // Orders it with the event of `establish`.
  if (end_)
    return;
  end_ = std::make_unique<session_end>(cause, why, std::string{text});
  if (has_identity_)
    loop_->options().user_events->record(
      session_event(*this, history_kind::disconnect, cause));
}

session_end session_port::ending() const {
  const std::lock_guard guard{mx_};
  return end_ ? *end_ : session_end{};
}

void session_port::note_violation(std::string_view what) {
  if (what.empty())
    return;
  record_end("protocol_error");
  loop_->complain(counter::protocol_errors, transport(), what);
}

void session_port::on_closed() {
  record_end("connection_lost");
  std::unique_lock guard{mx_};
  ending_ = true;
  outbox_ = {};
  watched_ = {};
  unacked_ = unacked{};
  guard.unlock();
  if (has_identity_)
    loop_->options().traces->note(trace_event::closed, id_, uid_);
  if (asked_user_)
    report_closed();
}

} // namespace jindou::actors
