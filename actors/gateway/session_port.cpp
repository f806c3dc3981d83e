#include "actors/gateway/session_port.hpp"

#include "actors/sessions/close_texts.hpp"
#include "actors/sessions/frame_encoder.hpp"
#include "actors/sessions/rules/login_rules.hpp"
#include "actors/sessions/session_events.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/wire/reason.hpp"
#include "messages/wire/update_events.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

namespace {

/// Records a CONNECT that gets no response because of its uid.
void record_invalid_uid(const session& from, std::string_view uid,
                        const gateway_options& options) {
  auto x = session_event(from, history_kind::login_rejected, "invalid_name");
  x.uid = uid;
  options.user_events->record(x, uid_proof::none);
}

/// Returns the SENDACK for a SEND that did not reach the user actor.
wire::sendack_frame sendack_of(const wire::send_frame& f, message_id id,
                               wire::reason why) {
  wire::sendack_frame ack;
  ack.flags = f.flags;
  ack.message_id = static_cast<std::int64_t>(id);
  ack.client_seq = f.client_seq;
  ack.client_msg_no = f.client_msg_no;
  ack.reason = static_cast<std::uint8_t>(why);
  return ack;
}

/// True for an event that takes memory for longer than its own handling.
bool adds_load(const user_event& x) {
  return std::holds_alternative<wire::send_frame>(x)
         || std::holds_alternative<sub_request>(x)
         || std::holds_alternative<connect_request>(x);
}

void reject_batch(io_loop& loop, const user_batch& x, errc outcome) {
  auto& to = *x.from;
  auto why = wire::reason_of(outcome);
  auto who = to.identity();
  auto ws = to.transport().websocket;
  auto request = [&](std::uint32_t number) {
    return who->json_rpc ? to.take_request(number) : std::string{};
  };
  byte_vector out;
  std::size_t sends = 0;
  std::size_t subs = 0;
  std::size_t pongs = 0;
  for (auto& e : x.events) {
    if (auto* f = std::get_if<wire::send_frame>(&e)) {
      auto id = loop.options().next_message_id();
      auto ack = sendack_of(*f, id, why);
      loop.options().traces->refused(to.id(), *f, id, outcome);
      loop.options().user_events->record(
        rejected_send_event(to, *f, id, outcome));
      append_frame(*who, ws, ack, out, request(f->client_seq));
      ++sends;
    } else if (auto* sub = std::get_if<sub_request>(&e)) {
      append_frame(*who, ws, answer_to(sub->frame, why), out,
                   request(sub->number));
      ++subs;
    } else if (auto* recvack = std::get_if<wire::recvack_frame>(&e)) {
      loop.stats().add(counter::recvacks);
      to.acknowledge(static_cast<message_id>(recvack->message_id));
    } else if (std::holds_alternative<wire::ping_frame>(e)) {
      append_frame(*who, ws, wire::pong_frame{}, out, request(0));
      ++pongs;
    }
  }
  if (!out.empty())
    to.send(shared_bytes{std::move(out)}, x.from, {sends + subs + pongs});
  loop.stats().add(counter::sends_refused, sends);
  to.answered(sends + subs);
}

} // namespace

session_port::session_port(std::shared_ptr<io_loop> loop, connection_id id)
    : loop_(std::move(loop)),
      id_(id),
      unacked_(loop_->options().unacked_max,
               loop_->config().outbox_bytes_max / 2) {
  // nop
}

session_port::~session_port() {
  loop_->answered_in_bulk(window_.answer(window_.size()));
}

// -- any thread ---------------------------------------------------------------

std::shared_ptr<const session_identity> session_port::identity() const {
  return has_identity_.load(std::memory_order_acquire) ? identity_ : nullptr;
}

void session_port::establish(session_identity who) {
  std::lock_guard guard{mx_};
  if (has_identity_)
    return;
  identity_ = std::make_shared<const session_identity>(std::move(who));
  has_identity_.store(true, std::memory_order_release);
  if (!end_)
    loop_->options().user_events->record(
      session_event(*this, history_kind::login));
}

void session_port::welcome(shared_bytes connack) {
  std::unique_lock guard{mx_};
  if (ending_)
    return;
  outbox_.open(std::move(connack));
  actions_.established = true;
  wake_io_thread(std::move(guard));
}

void session_port::refuse(errc why, shared_bytes connack) {
  std::unique_lock guard{mx_};
  if (has_identity_)
    return; // The login was already accepted, and that decision is final.
  actions_.refused = why;
  queue_last_frames(std::move(guard), std::move(connack),
                    std::chrono::milliseconds{0});
}

void session_port::complain(errc why) {
  std::lock_guard guard{mx_};
  actions_.complaint = why;
}

session::pushed session_port::append(shared_bytes frames, frame_count count) {
  std::unique_lock guard{mx_};
  if (ending_)
    return pushed::closed;
  // If the frames do not fit, the connection is closed. The client then
  // reconnects and reads the missed messages from the history.
  auto crowded = loop_->state().crowded();
  auto most
    = crowded ? limits::crowded_outbox_bytes : loop_->config().outbox_bytes_max;
  auto size = frames.size();
  auto verdict = outbox::verdict::full;
  if (!crowded || size <= most)
    verdict = outbox_.push(std::move(frames), most);
  if (verdict != outbox::verdict::full) {
    out_.add(count.frames, size, count.recvs);
    return verdict == outbox::verdict::wake || awaits_slice ? pushed::wake
                                                            : pushed::queued;
  }
  // Closing for overflow drops all queued frames, so keep a queued DISCONNECT.
  if (!queued_last_)
    overflow(std::move(guard));
  return pushed::full;
}

void session_port::answered(std::size_t n) {
  loop_->answered_in_bulk(window_.answer(n));
  if (window_.has_waited_enough())
    wake_io_thread(std::unique_lock{mx_});
}

std::string session_port::take_request(std::uint32_t number) {
  std::lock_guard guard{mx_};
  return requests_ ? requests_->take(number) : std::string{};
}

void session_port::close(wire::reason why, std::string_view text,
                         std::chrono::milliseconds linger) {
  record_end(cause_of_close(why, text, linger), why, text);
  shared_bytes frame;
  if (auto who = identity(); who && why != wire::reason::unknown) {
    wire::disconnect_frame f;
    f.reason = static_cast<std::uint8_t>(why);
    f.reason_text = who->v3_forms && text == close_texts::other_device
                      ? close_texts::other_device_in_v3
                      : text;
    frame = encoded_frame(*who, transport().websocket, f);
  }
  queue_last_frames(std::unique_lock{mx_}, std::move(frame), linger);
}

void session_port::remember(unacked_recv x) {
  auto crowded = loop_->state().crowded();
  std::unique_lock guard{mx_};
  auto forgotten = ending_ ? 0 : unacked_.remember(std::move(x));
  if (crowded)
    forgotten += unacked_.forget_beyond(limits::crowded_outbox_bytes);
  guard.unlock();
  if (forgotten > 0)
    loop_->stats().add(counter::recvs_forgotten, forgotten);
}

std::optional<unacked_recv> session_port::acknowledge(message_id id) {
  loop_->options().traces->acked(id_, {&id, 1});
  std::lock_guard guard{mx_};
  return unacked_.take(id);
}

std::vector<unacked_recv> session_port::take_due(std::int64_t before_ms,
                                                 std::int64_t now_ms,
                                                 unsigned attempts_max) {
  std::lock_guard guard{mx_};
  if (loop_->state().crowded())
    loop_->stats().add(counter::recvs_forgotten,
                       unacked_.forget_beyond(limits::crowded_outbox_bytes));
  // Resend no unacknowledged message while output is still queued. Its first
  // copy may be among that output, and the client would get it twice.
  if (outbox_.weight() > 0)
    return {};
  return unacked_.take_due(before_ms, now_ms, attempts_max);
}

session_load session_port::load() const {
  std::lock_guard guard{mx_};
  return {outbox_.weight() + watched_.weight(),
          unacked_.size(),
          window_.size(),
          0,
          0,
          in_.load(),
          out_,
          outbox_.passed()};
}

/// Releases the lock and wakes the I/O thread, unless a wake-up is pending.
void session_port::wake_io_thread(guard_type guard) {
  auto must_wake = outbox_.mark();
  guard.unlock();
  if (must_wake)
    loop_->wake({shared_from_this()});
}

/// Requests the close of a connection whose outbox is over its limit. The
/// client reads too slowly or not at all.
void session_port::overflow(guard_type guard) {
  ending_ = true;
  actions_.overflow = true;
  wake_io_thread(std::move(guard));
}

/// Queues the final frames, ignoring the outbox limit, and requests the close.
/// A logged-in client is served until `linger` expires. A second call can only
/// shorten that time.
void session_port::queue_last_frames(guard_type guard, shared_bytes frames,
                                     std::chrono::milliseconds linger) {
  if (ending_)
    return;
  ending_ = !has_identity_ || linger.count() == 0;
  closes_at_once_ = ending_;
  // The client is not logged in, so drop the queued frames. No frame may be
  // sent before a CONNACK.
  if (!has_identity_) {
    outbox_.drop_waiting();
    outbox_.open({});
  }
  if (!std::exchange(queued_last_, true))
    outbox_.push_last(std::move(frames));
  actions_.close_after
    = std::min(actions_.close_after.value_or(linger), linger);
  wake_io_thread(std::move(guard));
}

// -- to the user actor --------------------------------------------------------

bool session_port::ask_login(client_input::parsed_connect x, errc rejection) {
  client_version_ = x.connect->version;
  v3_forms_ = x.v3_forms;
  uid_ = x.connect->uid;
  if (x.json_rpc) {
    std::lock_guard guard{mx_};
    requests_ = std::make_unique<open_requests>();
    requests_->add({0, std::move(x.id)});
  }
  auto verdict = judge_login(*x.connect);
  asked_user_ = verdict == login_verdict::ask && rejection == errc::none;
  connect_request request{*x.connect, x.json_rpc, x.v3_forms};
  if (asked_user_)
    deliver({uid_, shared_from_this(), std::move(x.bytes), {request}});
  else if (verdict == login_verdict::ask)
    refuse_login(rejection);
  else if (verdict == login_verdict::refuse)
    refuse_login(errc::auth_failed);
  else
    record_invalid_uid(*this, uid_, loop_->options());
  return verdict != login_verdict::close;
}

std::size_t session_port::requests_left() const {
  if (!requests_)
    return 0;
  std::lock_guard guard{mx_};
  return requests_->others_left();
}

void session_port::hand_over(client_input::batch x, std::int64_t read_us) {
  in_.add(x.cut.read);
  if (!x.requests.empty()) {
    std::lock_guard guard{mx_};
    for (auto& request : x.requests)
      requests_->add(std::move(request));
  }
  if (const auto& ids = x.cut.acks; !ids.empty()) {
    loop_->stats().add(counter::recvacks, ids.size());
    loop_->options().traces->acked(id_, ids);
    const std::lock_guard guard{mx_};
    for (auto id : ids)
      unacked_.acknowledge(id);
  }
  // The response is queued first, because clients ignore earlier events. This
  // thread writes it only later, so the client misses no event after it.
  for (const bool wanted : x.cut.opt_ins) {
    send(encoded_frame(*identity(), transport().websocket,
                       wire::update_events::ready_frame(wanted)),
         shared_from_this());
    wants_updates_ = wanted;
  }
  if (!x.cut.events.empty())
    deliver({uid_, shared_from_this(), std::move(x.cut.bytes),
             std::move(x.cut.events)},
            read_us);
}

void session_port::deliver(user_batch x, std::int64_t read_us) {
  auto events = static_cast<std::int64_t>(x.events.size());
  auto answer = [](user_batch& batch, errc outcome) {
    // On success, the user actor sends the responses.
    if (outcome != errc::none)
      static_cast<session_port&>(*batch.from).on_failure(batch, outcome);
  };
  loop_->options().traces->read(id_, x, read_us);
  if (loop_->options().memory->last() != memory_gate::level::normal
      && std::ranges::any_of(x.events, adds_load)) {
    loop_->stats().add(counter::memory_rejections);
    return on_failure(x, errc::busy);
  }
  loop_->options().deliver(
    std::make_shared<user_delivery>(std::move(x), events, answer));
}

void session_port::report_closed() {
  deliver({uid_, shared_from_this(), {}, {session_closed{}}});
}

/// Handles a batch that the user actor did not process. Requests get an error
/// response, and a close notification is retried later. Thread-safe.
void session_port::on_failure(const user_batch& x, errc outcome) {
  auto& first = x.events.front();
  if (std::holds_alternative<session_closed>(first))
    loop_->report_later(shared_from_this());
  else if (std::holds_alternative<connect_request>(first))
    refuse_login(outcome);
  else
    reject_batch(*loop_, x, outcome);
}

void session_port::refuse_login(errc why) {
  loop_->stats().add(counter::logins_refused);
  loop_->options().user_events->record(
    rejected_login_event(*this, uid_, why, requests_ != nullptr),
    uid_proof::none);
  if (refused_in_silence(why, requests_ != nullptr))
    return refuse(why, {});
  wire::connack_frame f;
  f.has_server_version = client_version_ > 3;
  f.server_version = std::min(client_version_, wire::latest_version);
  f.reason = static_cast<std::uint8_t>(wire::reason_of(why));
  f.node_id = loop_->options().node;
  auto ws = transport().websocket;
  refuse(why, requests_ ? encoded_text(take_request(0), ws, f, v3_forms_)
                        : encoded_frame(f.server_version, ws, f));
}

} // namespace jindou::actors
