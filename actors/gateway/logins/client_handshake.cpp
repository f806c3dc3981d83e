#include "actors/gateway/logins/client_handshake.hpp"

#include "actors/basics/net/forwarded_client.hpp"
#include "actors/basics/net/proxy_header.hpp"
#include "actors/basics/net/websocket/upgraded_socket.hpp"
#include "actors/basics/net/websocket/websocket_handshake.hpp"
#include "actors/basics/steady_ms.hpp"
#include "messages/dialects.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace asio = boost::asio;

namespace jindou::actors {

client_handshake::client_handshake(io_loop& loop, client_link& link,
                                   const asio::ip::tcp::endpoint& peer,
                                   listener_kind kind)
    : loop_(loop), link_(link), kind_(kind) {
  come_from(peer.address(), peer.port());
  link_.counted = loop_.state().origin_of(address_);
  link_.transport.websocket = kind.websocket;
  if (has_rule(*loop_.options().config, dialect_rule::rpc_has_v3_forms))
    offer_ = wire::jsonrpc::v3::offer::by_default;
}

client_handshake::step client_handshake::start() {
  if (link_.counted)
    // The peer is not a trusted proxy, so no PROXY header is expected.
    return begin_stream();
  enter(stage::proxy_header, loop_.config().first_frame_time);
  return {};
}

client_handshake::step client_handshake::start_after(upgraded_socket& x) {
  link_.stream.resume(std::move(x.tls));
  enter(stage::upgrade, loop_.config().first_frame_time);
  return finish_upgrade(x.upgrade, std::move(x.early));
}

client_handshake::step client_handshake::take(std::span<std::byte> bytes) {
  if (stage_ == stage::tls)
    return link_.stream.tls() != nullptr ? shake_hands() : wait();
  if (stage_ == stage::connect)
    return on_connect(bytes);
  pending_.insert(pending_.end(), bytes.begin(), bytes.end());
  return stage_ == stage::upgrade ? on_upgrade() : on_proxy_header();
}

void client_handshake::enter(stage next, std::chrono::nanoseconds time) {
  stage_ = next;
  deadline_ms_ = steady_ms() + whole_ms(time);
}

/// Parses the PROXY header. If the input does not start with one and the header
/// is optional, the input is treated as data from the client.
client_handshake::step client_handshake::on_proxy_header() {
  using header = proxy_header::verdict;
  auto& state = loop_.state();
  auto x = read_proxy_header(pending_);
  if (x.what == header::more)
    return {};
  if (x.what == header::broken)
    return break_off("invalid PROXY header");
  if (x.what == header::none && state.header_required.contains(address_))
    return break_off("the required PROXY header is missing");
  boost::system::error_code ec;
  if (auto who = asio::ip::make_address(x.address, ec); !ec)
    come_from(who, x.port);
  // If a WebSocket connection comes from a trusted proxy, the client's address
  // is not known yet. The upgrade request can still name it.
  auto known = !kind_.websocket || !state.proxies.contains(address_);
  if (known && !count())
    return {step::action::close};
  pending_.erase(pending_.begin(),
                 pending_.begin() + static_cast<std::ptrdiff_t>(x.taken));
  return begin_stream();
}

client_handshake::step client_handshake::begin_stream() {
  if (!kind_.tls)
    return begin_frames();
  enter(stage::tls, loop_.config().tls_handshake_time);
  // TLS starts when the client has sent its first bytes and is admitted.
  return pending_.empty() ? step{} : wait();
}

client_handshake::step client_handshake::wait() {
  waiting_ = true;
  waiting_since_ms_ = steady_ms();
  return {step::action::wait};
}

client_handshake::step client_handshake::reject() {
  if (stage_ == stage::tls)
    return {step::action::close};
  return {step::action::log_in, {}, std::move(waiting_login_), errc::busy};
}

client_handshake::step client_handshake::admit() {
  waiting_ = false;
  if (stage_ == stage::connect)
    return {step::action::log_in, {}, std::move(waiting_login_)};
  deadline_ms_ += steady_ms() - waiting_since_ms_;
  // Pass a copy of the bytes received so far. If the buffer were moved, the TLS
  // stream would keep all of its memory until the connection ends.
  link_.stream.secure(loop_.state().tls(), pending_);
  pending_.clear();
  return shake_hands();
}

client_handshake::step client_handshake::shake_hands() {
  auto& tls = *link_.stream.tls();
  switch (tls.shake_hands()) {
  case tls_stream::verdict::done:
    loop_.stats().add(counter::tls_handshakes);
    return begin_frames();
  case tls_stream::verdict::again:
    return {};
  case tls_stream::verdict::again_write:
    return {step::action::write};
  default:
    if (tls.violated())
      loop_.complain(link_.transport.remote_address, "invalid TLS handshake");
    return {step::action::close};
  }
}

client_handshake::step client_handshake::begin_frames() {
  enter(kind_.websocket ? stage::upgrade : stage::connect,
        loop_.config().first_frame_time);
  auto early = std::exchange(pending_, {});
  return early.empty() ? step{} : take(early);
}

client_handshake::step client_handshake::on_upgrade() {
  auto x = websocket::read_handshake(as_text(pending_));
  if (x.what == websocket::handshake::verdict::more)
    return {};
  return finish_upgrade(x, std::exchange(pending_, {}));
}

/// `input` begins with the `x.taken` bytes of the request.
client_handshake::step
client_handshake::finish_upgrade(const websocket::handshake& x,
                                 byte_vector input) {
  if (!link_.counted && !count_forwarded(x.forwarded, x.forwarded_port))
    return {step::action::close};
  step res;
  if (x.what == websocket::handshake::verdict::refused) {
    res.reaction.closes = true;
    res.reaction.violation
      = violation_at_start(input, "invalid WebSocket upgrade request");
  } else {
    // The timeout for the CONNECT starts now, because the upgrade can take long
    // on a slow network. The upgrade and the CONNECT together must not exceed
    // the login timeout.
    auto& chosen = loop_.config();
    auto latest = deadline_ms_
                  + whole_ms(chosen.connect_timeout - chosen.first_frame_time);
    enter(stage::connect, chosen.first_frame_time);
    deadline_ms_ = std::min(deadline_ms_, latest);
    is_demo_ = websocket::has_parameter(x.target, "demo");
    if (wire::jsonrpc::v3::is_address(x.target))
      offer_ = wire::jsonrpc::v3::offer::all;
    link_.input.upgrade();
    res = on_connect(std::span{input}.subspan(x.taken));
  }
  auto response = as_bytes(x.response);
  auto& reply = res.reaction.reply;
  reply.insert(reply.begin(), response.begin(), response.end());
  return res;
}

/// Parses the CONNECT. A protocol violation before the CONNECT closes the
/// connection without a response.
client_handshake::step
client_handshake::on_connect(std::span<std::byte> bytes) {
  auto& options = loop_.options();
  step res;
  res.reaction = link_.input.add(bytes, steady_ms());
  const auto may_be_json = !options.config->gateway.disable_json_rpc
                           || (options.config->demo.on && is_demo_);
  res.login = link_.input.parse_connect(may_be_json, offer_);
  if (!res.login.json_rpc)
    res.login.v3_forms
      = has_rule(*options.config, dialect_rule::binary_has_v3_forms);
  if (!res.login.violation.empty())
    return break_off(res.login.violation);
  if (!res.login.connect)
    return res;
  enter(stage::connect, loop_.config().connect_timeout);
  // A TLS connection was admitted before its handshake.
  res.next = kind_.tls || loop_.logins().is_free() ? step::action::log_in
                                                   : wait().next;
  if (waiting_)
    waiting_login_ = std::exchange(res.login, {});
  return res;
}

client_handshake::step client_handshake::break_off(std::string_view violation) {
  loop_.complain(counter::protocol_errors, link_.transport, violation);
  return {step::action::close};
}

// -- client address -----------------------------------------------------------

/// Takes the client address from the `X-Forwarded-For` header of the upgrade
/// request and counts the connection for it. Returns false if that address has
/// too many connections.
bool client_handshake::count_forwarded(std::string_view forwarded,
                                       std::uint16_t port) {
  using verdict = forwarded_client::verdict;
  auto x = read_forwarded(forwarded, loop_.state().proxies);
  if (x.what == verdict::unreadable) {
    loop_.note_unreadable(link_.transport.remote_address, x.element);
    // The client's address is unknown, so apply no per-address connection
    // limit. Otherwise all clients of this proxy would share one limit.
    return true;
  }
  if (x.what == verdict::found)
    come_from(x.address, x.port != 0 ? x.port : port);
  return count();
}

void client_handshake::come_from(const asio::ip::address& who,
                                 std::uint16_t port) {
  address_ = plain_address(who);
  link_.transport.remote_address
    = address_.to_string() + ':' + std::to_string(port);
}

/// Counts the connection toward the limit of `address_`. Returns false if that
/// address has too many connections.
bool client_handshake::count() {
  if (loop_.state().gate.move(link_.counted, address_)) {
    link_.counted = address_;
    return true;
  }
  loop_.complain(counter::connections_refused, link_.transport,
                 "too many connections");
  return false;
}

} // namespace jindou::actors
