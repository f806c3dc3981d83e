#include "actors/gateway/client_session.hpp"

#include "actors/basics/steady_ms.hpp"
#include "actors/sessions/frame_encoder.hpp"
#include "messages/limits.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <netinet/tcp.h>
#include <utility>

namespace asio = boost::asio;

namespace jindou::actors {

namespace {

/// The I/O thread never runs the actors for a read of more than this.
constexpr std::size_t local_read_bytes_max = 8 << 10;

/// Returns what of `x` counts toward the share of the user.
read_frames counted_frames(const client_input::batch& x, const session& of,
                           due_acks& due) {
  auto acks = x.cut.acks.size();
  for (const auto& event : x.cut.events)
    acks += std::holds_alternative<wire::recvack_frame>(event) ? 1 : 0;
  return {x.cut.sends + x.cut.idle + x.refused.size() + acks,
          x.cut.read.frame_bytes,
          acks == 0 ? 0 : due.count(acks, of.load().out.frames)};
}

bool is_securing(const std::unique_ptr<client_handshake>& x) {
  return x && x->reached() == client_handshake::stage::tls;
}

} // namespace

client_session::client_session(std::shared_ptr<io_loop> loop, connection_id id,
                               descriptor socket,
                               const asio::ip::tcp::endpoint& peer,
                               listener_kind kind)
    : session_port(std::move(loop), id),
      socket_(std::move(socket)),
      link_{byte_stream{socket_.get()}, {}, {}, {}},
      accepted_s_(static_cast<std::uint32_t>(steady_ms() / 1'000)) {
  handshake_ = std::make_unique<client_handshake>(*loop_, link_, peer, kind);
}

session_load client_session::load() const {
  auto res = session_port::load();
  auto heard = last_input_ms_.load();
  auto now = steady_ms();
  res.age_s = static_cast<std::uint32_t>(now / 1'000) - accepted_s_;
  res.idle_s
    = std::min(res.age_s, static_cast<std::uint32_t>((now - heard) / 1'000));
  return res;
}

std::uint32_t client_session::silent_s() const {
  return timed_out_ ? load().idle_s : 0;
}

void client_session::start(upgraded_socket* upgraded) {
  const int on = 1; // a socket that is gone shows at its first read
  ::setsockopt(socket_.get(), IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  if (loop_->options().memory->note(0) == memory_gate::level::critical)
    return shed();
  loop_->watch(self());
  loop_->logins().on_accepted();
  follow(upgraded != nullptr ? handshake_->start_after(*upgraded)
                             : handshake_->start());
}

// -- reading ------------------------------------------------------------------

void client_session::await(socket_poller::event what) {
  // The callers go on using the session, so it is closed later.
  if (!loop_->poller().await(socket_.get(), what, *this))
    loop_->poller().post([x = self()] { x->shut(); });
}

void client_session::on_ready(socket_poller::event what) {
  auto keep = self();
  if (what == socket_poller::readable)
    return is_securing(handshake_)
             ? loop_->logins().postpone_handshake(std::move(keep))
             : read_now();
  write_armed_ = false;
  if (is_securing(handshake_))
    return follow(handshake_->take({}));
  write();
  if (watches_)
    write_with_watched();
  if (std::exchange(read_blocked_, false))
    arm_read();
}

/// Waits without a buffer.
void client_session::arm_read() {
  if (heard_end_ || phase_ == phase::closed || std::exchange(read_armed_, true))
    return;
  await(socket_poller::readable);
}

void client_session::on_readable() {
  // Sockets are served before wake-ups, but a SEND must not overtake a kick.
  if (closes_at_once_ && phase_ == phase::open)
    flush();
  auto ending = phase_ >= phase::closing;
  if (phase_ == phase::closed || ((dismissed_ || !loop_->reading()) && !ending))
    return;
  if (handshake_ && handshake_->is_waiting())
    return;
  if (is_securing(handshake_))
    return follow(handshake_->take({}));
  std::span buffer{loop_->read_buffer()};
  auto x = ending ? link_.stream.read_raw(buffer) : link_.stream.read(buffer);
  if (x.what != byte_stream::verdict::done)
    return on_no_bytes(x.what);
  read_us_ = steady_us();
  last_input_ms_.store(read_us_ / 1'000, std::memory_order_relaxed);
  loop_->stats().add(counter::socket_reads);
  loop_->stats().add(counter::bytes_in, x.bytes);
  if (ending)
    return arm_read(); // only to see the end
  auto memory = loop_->options().memory->note(x.bytes);
  if (handshake_)
    follow(handshake_->take(buffer.first(x.bytes)));
  else
    take_input(buffer.first(x.bytes));
  if (x.bytes > local_read_bytes_max)
    scheduling::hand_over_ready_actors();
  if (memory == memory_gate::level::critical && link_.input.is_large())
    shed();
}

void client_session::take_input(std::span<std::byte> bytes) {
  auto reaction = link_.input.add(bytes, last_input_ms_);
  bulk_
    = phase_ == phase::open
      && (pace_.is_often(last_input_ms_) || link_.input.is_backlog(version_));
  pump();
  react(std::move(reaction));
}

void client_session::on_no_bytes(byte_stream::verdict why) {
  read_blocked_ |= why == byte_stream::verdict::again_write;
  if (why == byte_stream::verdict::again
      || why == byte_stream::verdict::again_write)
    return read_blocked_ ? arm_write() : arm_read();
  heard_end_ = why == byte_stream::verdict::closed;
  if (heard_end_ && (phase_ == phase::open || phase_ == phase::closing))
    return wind_up(); // it may still listen
  if (auto* tls = link_.stream.tls(); tls != nullptr && tls->violated())
    note_violation(tls->asked_again() ? "TLS renegotiation is not allowed"
                                      : "invalid TLS record");
  shut();
}

/// Comes behind the requests of the same read, which count even if it closes.
void client_session::react(client_input::reaction x) {
  note_violation(x.violation);
  if (x.reply.empty() || said_close_ || phase_ > phase::closing)
    return;
  said_close_ = x.closes;
  say(std::move(x.reply));
  if (x.closes)
    begin_close();
}

/// Hands over what can be cut, as far as the windows allow; frames that do not
/// count there do not wait. The socket is not read while a window is full.
void client_session::pump(bool my_turn) {
  constexpr std::size_t little_bytes = 1 << 10; // a few SENDs
  while (phase_ == phase::open && !in_line_) {
    auto window = loop_->config().session_window;
    auto own = window - std::min(window, window_.size());
    auto n = bulk_ ? loop_->bulk().admits(own, my_turn) : own;
    my_turn = false;
    auto x = link_.input.parse(version_, n, requests_left(), last_input_ms_);
    auto more = x.cut.more;
    auto stuck = more && x.cut.events.empty() && x.cut.acks.empty();
    if (!pass_on(std::move(x)))
      return wind_up();
    if (stuck && n == 0 && own > 0) // only its turn is missing
      in_line_
        = loop_->wait_in_bulk(self(), link_.input.size() <= little_bytes);
    else if ((stuck || window_.size() >= window)
             && window_.wait_for(window / 2))
      return; // half of it opens at once, so that batches stay long
    else if (!more)
      return dismissed_ ? wind_up() : arm_read();
  }
}

/// Answers texts that are no request itself. False: the connection ends.
bool client_session::pass_on(client_input::batch x) {
  if (!x.refused.empty()) {
    byte_vector out;
    for (auto& why : x.refused)
      append_refusal(why, link_.transport.websocket, out);
    loop_->stats().add(counter::json_texts_refused, x.refused.size());
    loop_->complain(link_.transport.remote_address, "invalid JSON-RPC request");
    say(std::move(out));
    if (phase_ == phase::closed)
      return false;
  }
  if (auto n = x.cut.sends; n > 0) {
    pace_.note(n, last_input_ms_);
    window_.add(n, bulk_);
    if (bulk_)
      loop_->bulk().take(n);
    else if (!pace_.is_often(last_input_ms_))
      loop_->protect_others();
  }
  loop_->stats().add(counter::frames_in, x.cut.read.frames);
  if (const auto& config = *loop_->options().config;
      config.moderation.on && x.cut.verdict == errc::none
      && !loop_->state().shares.admits(config, identity()->uid,
                                       counted_frames(x, *this, acks_),
                                       last_input_ms_)) {
    x.cut.verdict = errc::malformed;
    x.violation = "too many frames for moderation.on";
  }
  note_violation(x.violation);
  auto goes_on = x.cut.verdict == errc::none;
  hand_over(std::move(x), read_us_);
  return goes_on;
}

// -- writing ------------------------------------------------------------------

void client_session::flush() {
  if (phase_ == phase::closed)
    return;
  auto asked = take(link_.stream.queue());
  if (asked.established && phase_ == phase::connecting) {
    phase_ = phase::open;
    loop_->logins().end_login(std::exchange(login_ticket_, 0));
    version_ = identity()->version;
    last_input_ms_ = steady_ms();
  }
  // A slow reader gets no DISCONNECT. Clients take that for final, but come
  // back after a plain close and fetch what they have missed.
  if (asked.overflow) {
    record_end("slow_reader");
    loop_->options().traces->note(trace_event::too_slow, id());
    loop_->complain(counter::slow_readers_closed, link_.transport,
                    "the client reads too slowly");
    auto dropped = link_.stream.drop_unwritten();
    written(dropped.bytes, dropped.blocks);
    begin_close();
  }
  if (asked.close_after && phase_ < phase::open)
    return begin_close(*asked.close_after);
  if (asked.close_after && phase_ == phase::open)
    leave(*asked.close_after);
  watches_ ? write_with_watched() : write();
  if (!asked.established && !window_.has_waited_enough())
    return;
  window_.stop_waiting();
  phase_ == phase::closing ? end_now() : pump();
}

/// Writes bytes of the io thread itself behind those that it has taken.
void client_session::say(byte_vector bytes) {
  if (shared_bytes block{std::move(bytes)}; block.size() > 0 && bypass(block))
    link_.stream.queue().push_back(std::move(block));
  write();
}

void client_session::write(bool is_traced) {
  if (phase_ == phase::closed || (write_armed_ && link_.stream.has_unwritten()))
    return;
  auto x = link_.stream.write();
  loop_->stats().add(counter::socket_flushes, x.writes);
  if (x.bytes > 0) {
    last_output_ms_ = steady_ms();
    loop_->stats().add(counter::bytes_out, x.bytes);
    written(x.bytes, x.blocks);
  }
  if (x.what != byte_stream::verdict::done)
    return x.what == byte_stream::verdict::again_write ? arm_write() : shut();
  if (x.bytes > 0 && is_traced)
    loop_->options().traces->note(trace_event::written, id());
  if (phase_ == phase::closing && steady_ms() >= deadline_ms_)
    finish();
}

void client_session::arm_write() {
  if (phase_ != phase::closed && !std::exchange(write_armed_, true))
    await(socket_poller::writable);
}

// -- the end ------------------------------------------------------------------

/// `serve_on`: what others append meanwhile is still taken.
void client_session::begin_close(std::chrono::milliseconds linger,
                                 bool serve_on) {
  if (phase_ >= phase::closing)
    return;
  record_end("closed_by_client"); // All other causes are recorded earlier.
  begin_end(serve_on, said_close_);
  handshake_ = nullptr;
  phase_ = phase::closing;
  loop_->logins().end_login(std::exchange(login_ticket_, 0));
  deadline_ms_ = steady_ms() + linger.count();
  loop_->watch(self());
  arm_read();
  write();
}

/// Its time is measured: until it is over the client is served as before.
void client_session::leave(std::chrono::milliseconds linger) {
  if (linger.count() == 0)
    return begin_close();
  auto end = steady_ms() + linger.count();
  deadline_ms_ = leaving_ ? std::min(deadline_ms_, end) : end;
  if (!std::exchange(leaving_, true))
    loop_->watch(self());
}

void client_session::dismiss() {
  dismissed_ = true;
  record_end("node_stopping");
  handshake_ ? shut() : pump();
}

/// The client has ended, broke the protocol or its time is over: what it is
/// owed for the frames before is still written.
void client_session::wind_up() {
  begin_close(
    dismissed_ ? limits::request_deadline : loop_->options().close_grace, true);
  if (phase_ != phase::closed && !window_.wait_for(0))
    end_now();
}

void client_session::end_now() {
  take_last(link_.stream.queue());
  deadline_ms_ = std::min(deadline_ms_, steady_ms());
  write();
}

/// All words are said: shuts our side and gives the client time to read them
/// and to do the same. A close at once would destroy what it has not read if
/// bytes of the client have not been read either.
void client_session::finish() {
  if (link_.input.is_upgraded() && !std::exchange(said_close_, true)) {
    byte_vector out;
    auto code = loop_->reading() && !dismissed_ ? websocket::close_normal
                                                : websocket::close_going_away;
    websocket::append_close(code, out);
    return say(std::move(out)); // comes back here
  }
  link_.stream.end();
  if (heard_end_)
    return shut();
  phase_ = phase::draining;
  deadline_ms_ = steady_ms() + loop_->options().close_grace.count();
}

void client_session::shut() {
  if (phase_ == phase::closed)
    return;
  auto keep = self();
  if (is_securing(handshake_))
    loop_->stats().add(counter::tls_handshakes_failed);
  phase_ = phase::closed;
  loop_->logins().end_login(std::exchange(login_ticket_, 0));
  handshake_ = nullptr;
  link_.stream = byte_stream{-1};
  link_.input = {};
  loop_->poller().close(std::move(socket_));
  loop_->stats().add(counter::connections_closed);
  loop_->forget(*this);
  on_closed();
  loop_->state().gate.leave(link_.counted); // last: `gateway::join` waits
}

} // namespace jindou::actors
