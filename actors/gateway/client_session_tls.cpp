// What lies below the frames of a connection: who it is, and TLS.

#include "actors/gateway/client_session.hpp"
#include "actors/net/forwarded_client.hpp"
#include "actors/net/proxy_header.hpp"
#include "messages/counter.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <utility>

namespace asio = boost::asio;

namespace jindou::actors {

// -- who it is ----------------------------------------------------------------

/// Waits for what a load balancer puts in front of everything else. Bytes that
/// are no such header belong to the client.
void client_session::on_proxy_header(byte_span bytes) {
  using header = proxy_header::verdict;
  auto& state = loop_->state();
  inbox_.add(bytes);
  auto x = read_proxy_header(inbox_.waiting());
  if (x.what == header::more)
    return arm_read();
  if (x.what == header::broken)
    return break_off("a broken PROXY header");
  if (x.what == header::none && state.header_required.contains(address_))
    return break_off("no PROXY header");
  boost::system::error_code ec;
  if (auto who = asio::ip::make_address(x.address, ec); !ec)
    come_from(who, x.port);
  // The request of a WebSocket may still say who is behind a proxy.
  auto known = !kind_.websocket || !state.proxies.contains(address_);
  if (known && !count())
    return shut();
  auto rest = inbox_.waiting().subspan(x.taken);
  byte_vector early(rest.begin(), rest.end());
  inbox_ = {};
  begin(std::move(early));
}

/// A proxy says, in the request of a WebSocket, who is behind it. False: that
/// address has too many connections.
bool client_session::hear_of_client(std::string_view forwarded,
                                    std::uint16_t port) {
  using heard = forwarded_client::verdict;
  if (counted_)
    return true; // came by itself, or a balancer has named it
  auto x = read_forwarded(forwarded, loop_->state().proxies);
  if (x.what == heard::unreadable) {
    loop_->note_unreadable(transport_.remote_address, x.element);
    return true; // counts for no address: all behind the proxy would be one
  }
  if (x.what == heard::found)
    come_from(x.address, x.port != 0 ? x.port : port);
  return count();
}

/// Takes the word of a trusted proxy for who the client is.
void client_session::come_from(const asio::ip::address& who,
                               std::uint16_t port) {
  address_ = plain_address(who);
  transport_.remote_address = address_.to_string() + ':' + std::to_string(port);
}

/// Counts the connection for the address that is known by now. False: that one
/// has too many.
bool client_session::count() {
  if (loop_->state().gate.move(counted_, address_)) {
    counted_ = address_;
    return true;
  }
  loop_->stats().add(counter::connections_refused);
  loop_->complain(transport_.remote_address, "too many connections");
  return false;
}

// -- TLS ----------------------------------------------------------------------

/// Begins with what the address speaks. `early` was read already.
void client_session::begin(byte_vector early) {
  if (!kind_.tls)
    return begin_frames(early);
  phase_ = phase::securing;
  deadline_ms_
    = io_loop::now_ms() + loop_->options().tls_handshake_timeout.count();
  tls_ = std::make_unique<tls_stream>(
    loop_->state().tls(), socket_->native_handle(), std::move(early));
  shake_hands();
}

void client_session::begin_frames(std::span<std::byte> early) {
  phase_ = kind_.websocket ? phase::upgrading : phase::greeting;
  deadline_ms_ = io_loop::now_ms() + loop_->options().hello_timeout.count();
  return early.empty() ? arm_read() : on_bytes(early);
}

void client_session::shake_hands() {
  switch (tls_->shake_hands()) {
  case tls_stream::verdict::done:
    loop_->stats().add(counter::tls_handshakes);
    return begin_frames({});
  case tls_stream::verdict::again:
    return arm_read();
  case tls_stream::verdict::again_write:
    return arm_write();
  default:
    if (tls_->violated())
      loop_->complain(transport_.remote_address, "no TLS handshake");
    return shut();
  }
}

std::size_t client_session::read_tls(std::span<std::byte> to,
                                     boost::system::error_code& ec) {
  auto x = tls_->read(to);
  switch (x.what) {
  case tls_stream::verdict::done:
    break;
  case tls_stream::verdict::again_write:
    read_blocked_ = true;
    [[fallthrough]];
  case tls_stream::verdict::again:
    ec = asio::error::would_block;
    break;
  case tls_stream::verdict::closed:
    ec = asio::error::eof;
    break;
  case tls_stream::verdict::broken:
    if (tls_->violated())
      note_broken(tls_->asked_again() ? "a second TLS handshake"
                                      : "no TLS record");
    ec = asio::error::connection_reset;
  }
  return x.bytes;
}

/// Makes a record of what waits, or more for a client that asked for small
/// ones. Bytes count as written once they are in it: it cannot be taken back.
std::size_t client_session::write_tls(boost::system::error_code& ec) {
  std::size_t n = 0;
  auto what = tls_stream::verdict::done;
  if (tls_->blocked()) {
    what = tls_->flush();
  } else {
    std::array<std::byte, tls_stream::record_bytes_max> record;
    for (auto i = writing_from_; i < writing_.size() && n < record.size();
         ++i) {
      auto rest
        = writing_[i].span().subspan(i == writing_from_ ? written_of_it_ : 0);
      auto part = std::min(rest.size(), record.size() - n);
      std::memcpy(record.data() + n, rest.data(), part);
      n += part;
    }
    what = tls_->write(byte_span{record}.first(n));
    advance(n);
  }
  loop_->stats().add(counter::socket_flushes);
  if (what == tls_stream::verdict::again_write)
    ec = asio::error::would_block;
  else if (what != tls_stream::verdict::done)
    ec = asio::error::connection_reset;
  return n;
}

} // namespace jindou::actors
