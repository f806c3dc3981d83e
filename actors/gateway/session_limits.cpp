// The limits of time and memory of a `client_session`.

#include "actors/gateway/client_session.hpp"
#include "messages/metrics/counter.hpp"

#include <netinet/tcp.h>
#include <sys/ioctl.h>
#include <utility>

namespace jindou::actors {

namespace {

/// After this time without input, an incomplete frame counts as stalled.
constexpr std::int64_t stalled_input_ms = 5'000;

/// The kernel takes no more from a watcher's connection while this much is
/// unsent. Data that waits for its TCP acknowledgement does not count.
constexpr int unsent_bytes_max = 64 << 10;

} // namespace

/// Closes the connection to free its memory. The client connects again.
void client_session::shed() {
  record_end("low_memory");
  loop_->complain(counter::memory_rejections, link_.transport,
                  "the node is low on memory");
  shut();
}

/// The kernel would keep megabytes for a slow watcher, who could then not skip
/// them. Writes for watchers stay out of the traces, which they would fill.
void client_session::write_with_watched() {
  if (phase_ != phase::closed && !std::exchange(limits_unsent_, true))
    ::setsockopt(socket_.get(), IPPROTO_TCP, TCP_NOTSENT_LOWAT,
                 &unsent_bytes_max, sizeof unsent_bytes_max);
  const bool has_others = link_.stream.has_unwritten();
  take_watched(link_.stream.queue(), write_armed_ && has_others);
  write(has_others);
}

bool client_session::sweep(std::int64_t now_ms) {
  auto grace = loop_->options().close_grace.count();
  auto over = now_ms >= deadline_ms_;
  if (phase_ == phase::open) {
    leaving_&& over ? end_linger(now_ms) : sweep_open(now_ms);
    return leaving_ && phase_ == phase::open;
  }
  if (handshake_) {
    sweep_handshake(now_ms);
  } else if (over && phase_ == phase::connecting && !identity()) {
    deadline_ms_ = now_ms + grace; // says it once
    refuse_login(errc::unknown);
  } else if (now_ms >= deadline_ms_ + (phase_ == phase::draining ? 0 : grace)) {
    shut(); // its user failed before the CONNACK, or it does not read or end
  } else if (over && phase_ == phase::closing) {
    end_now();
  }
  return phase_ != phase::closed;
}

/// Has a last look at the socket: a node that is short of processor time comes
/// late itself, and what has arrived counts.
void client_session::sweep_handshake(std::int64_t now_ms) {
  if (now_ms < handshake_->deadline_ms() || handshake_->is_waiting())
    return;
  auto before = handshake_->reached();
  on_readable();
  if (handshake_ && handshake_->reached() == before
      && !handshake_->is_waiting())
    time_out("login timeout");
}

void client_session::sweep_open(std::int64_t now_ms) {
  if (!window_.is_waiting() && !in_line_
      && now_ms - last_input_ms_ > whole_ms(loop_->config().conn_idle_time))
    return time_out("idle timeout");
  if (loop_->options().memory->last() != memory_gate::level::normal
      && link_.input.is_large() && now_ms - last_input_ms_ > stalled_input_ms)
    return shed();
  // Gives the connection a deadline if its JWT expires soon. Every connection
  // is swept several times per idle time, and one with a deadline at every
  // sweep. It sends no DISCONNECT, which the mobile SDKs treat as a logout.
  const auto end = identity()->expires_ms;
  if (end != 0 && end - now_ms <= whole_ms(loop_->config().conn_idle_time) / 4)
    leave(std::chrono::milliseconds{std::max<std::int64_t>(end - now_ms, 1)});
  auto quiet_ms = whole_ms(loop_->config().ws_ping_time);
  if (link_.transport.websocket && quiet_ms > 0
      && now_ms - last_output_ms_ >= quiet_ms
      && !link_.stream.has_unwritten()) {
    byte_vector ping; // or a proxy in between takes the connection for dead
    websocket::append_control(websocket::opcode::ping, {}, ping);
    say(std::move(ping));
  }
}

void client_session::end_linger(std::int64_t now_ms) {
  if (const auto end = identity()->expires_ms; end != 0 && now_ms >= end) {
    loop_->stats().add(counter::jwt_connections_expired);
    record_end("jwt_expired");
  }
  wind_up();
}

void client_session::time_out(std::string_view why) {
  record_end("idle_timeout");
  timed_out_ = true;
  loop_->complain(counter::connections_timed_out, link_.transport, why);
  shut();
}

/// A socket with unread bytes was read in the last round, or before a wait for
/// a window. So most sessions need no system call.
bool client_session::has_input(std::int64_t now_ms) const {
  constexpr std::int64_t recent_ms = 10'000;
  if (phase_ != phase::open)
    return false;
  int bytes = 0;
  return in_line_ || window_.is_waiting()
         || (now_ms - last_input_ms_ < recent_ms
             && ::ioctl(socket_.get(), FIONREAD, &bytes) == 0 && bytes > 0);
}

} // namespace jindou::actors
