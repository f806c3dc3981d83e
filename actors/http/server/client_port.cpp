// The parts of an `http_connection` that only the client API needs: connection
// limits, the PROXY protocol and TLS.

#include "actors/basics/net/proxy_header.hpp"
#include "actors/basics/net/tls_stream.hpp"
#include "actors/basics/rate_limits/declared_rate.hpp"
#include "actors/basics/steady_ms.hpp"
#include "actors/http/server/http_connection.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/raft/cache_validity.hpp"

#include <boost/asio/redirect_error.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/beast/http/error.hpp>

#include <algorithm>

namespace jindou::actors::http {

namespace asio = boost::asio;

namespace {

constexpr auto handshake_rate = declared_rate<rate_limits::tls_handshakes>;

constexpr std::size_t proxy_read_bytes = 4 << 10;

waiting<boost::system::error_code> until_ready(asio::ip::tcp::socket& socket,
                                               tls_stream::verdict wants) {
  boost::system::error_code ec;
  co_await socket.async_wait(wants == tls_stream::verdict::again_write
                               ? asio::socket_base::wait_write
                               : asio::socket_base::wait_read,
                             asio::redirect_error(asio::use_awaitable, ec));
  co_return ec;
}

bool must_wait(tls_stream::verdict x) {
  return x == tls_stream::verdict::again
         || x == tls_stream::verdict::again_write;
}

byte_span bytes_in(const boost::beast::flat_buffer& x) {
  return {static_cast<const std::byte*>(x.data().data()), x.size()};
}

} // namespace

// -- the limits on connections ------------------------------------------------

bool http_connection::enter_client_port() {
  peer_ = plain_address(peer_);
  if (!take_place())
    return false;
  const auto places = shared_.all.places.lock();
  if (places->size() <= shared_.options.connections_max)
    return true;
  // The lock keeps that connection alive, but only its thread may close it.
  auto& oldest = *places->next_to_close();
  places->leave(oldest.place_, std::exchange(oldest.ticket_, 0));
  oldest.shared_.gate->post([weak = oldest.weak_from_this()] {
    if (const auto x = weak.lock())
      x->evict();
  });
  return true;
}

/// A proxy connects for many clients, so the limit of one address omits it.
bool http_connection::take_place() {
  leave_place();
  place_ = peer_.to_string();
  const auto most = shared_.options.config->gateway.connections_per_ip_max;
  if (const auto places = shared_.all.places.lock();
      most == 0 || shared_.proxies.contains(peer_)
      || places->count_of(place_) < most) {
    ticket_ = places->enter(place_, this);
    return true;
  }
  shared_.note_full_port(peer_);
  return false;
}

void http_connection::leave_place() {
  if (port_ != http_port::client)
    return;
  const auto places = shared_.all.places.lock();
  if (ticket_ != 0)
    places->leave(place_, std::exchange(ticket_, 0));
}

// -- before the first request -------------------------------------------------

waiting<bool> http_connection::begin_for_client() {
  receiving_ = true;
  auto good = true;
  if (shared_.proxies.contains(peer_))
    good = co_await read_proxy_line();
  if (good && shared_.options.certificate)
    good = co_await shake_hands();
  co_return good;
}

waiting<bool> http_connection::read_proxy_line() {
  using verdict = proxy_header::verdict;
  watch(shared_.options.times.header);
  proxy_header x;
  for (x.what = verdict::more; x.what == verdict::more;
       x = read_proxy_header(bytes_in(buffer_))) {
    const auto room = buffer_.max_size() - buffer_.size();
    if (co_await read_some(std::min(proxy_read_bytes, room)))
      co_return false;
  }
  if (x.what == verdict::broken
      || (x.what == verdict::none && shared_.header_required.contains(peer_))) {
    shared_.complain(peer_, "", "the PROXY header is invalid or missing");
    co_return false;
  }
  buffer_.consume(x.taken);
  error_code none;
  const auto client = asio::ip::make_address(x.address, none);
  if (none || !socket_.is_open())
    co_return socket_.is_open();
  peer_ = plain_address(client);
  peer_port_ = x.port;
  has_proxy_line_ = true;
  co_return take_place();
}

waiting<bool> http_connection::shake_hands() {
  const auto& options = shared_.options;
  if (!shared_.proxies.contains(peer_)
      && shared_.all.handshakes.take(handshake_rate, place_, 1, steady_ms())
           == 0) {
    shared_.note_full_port(peer_);
    co_return false;
  }
  watch(std::chrono::milliseconds{
    whole_ms(options.config->gateway.tls_handshake_time)});
  arrived_ms_ = boot_clock_ms(); // No request precedes the handshake.
  const auto early = bytes_in(buffer_);
  tls_ = std::make_unique<tls_stream>(options.certificate(),
                                      socket_.native_handle(),
                                      byte_vector{early.begin(), early.end()});
  buffer_.clear();
  buffer_.max_size(buffer_.max_size() + tls_stream::record_bytes_max);
  // After an eviction, the descriptor may belong to another connection.
  while (socket_.is_open()) {
    const auto state = tls_->shake_hands();
    if (state == tls_stream::verdict::done) {
      options.counters->add(counter::tls_handshakes);
      co_return true;
    }
    if (tls_->violated())
      shared_.complain(peer_, "", "invalid TLS handshake");
    if (!must_wait(state))
      break;
    if (co_await until_ready(socket_, state))
      break;
  }
  co_return false;
}

// -- TLS ----------------------------------------------------------------------

/// It waits before each record, so that a fast sender cannot keep the thread.
waiting<http_connection::error_code> http_connection::read_tls() {
  constexpr auto record = tls_stream::record_bytes_max;
  if (buffer_.size() + record > buffer_.max_size())
    co_return boost::beast::http::error::buffer_overflow;
  record_offset_ = bytes_read();
  tls_stream::outcome got{tls_stream::verdict::again};
  while (must_wait(got.what)) {
    if (const auto ec = co_await until_ready(socket_, got.what))
      co_return ec;
    if (!socket_.is_open())
      co_return asio::error::operation_aborted;
    got = tls_->read(
      {static_cast<std::byte*>(buffer_.prepare(record).data()), record});
  }
  buffer_.commit(got.bytes);
  co_return got.what == tls_stream::verdict::done ? error_code{}
                                                  : asio::error::eof;
}

waiting<http_connection::error_code>
http_connection::write_tls(std::string_view head, std::string_view body) {
  constexpr auto record = tls_stream::record_bytes_max;
  std::string first{head};
  first += body.substr(0, record - head.size());
  body.remove_prefix(first.size() - head.size());
  for (std::string_view part = first; !part.empty();
       body.remove_prefix(part.size())) {
    auto state = socket_.is_open() ? tls_->write(as_bytes(part))
                                   : tls_stream::verdict::closed;
    while (state == tls_stream::verdict::again_write) {
      const auto ec = co_await until_ready(socket_, state);
      state = ec || !socket_.is_open() ? tls_stream::verdict::closed
                                       : tls_->flush();
    }
    if (state != tls_stream::verdict::done)
      co_return asio::error::broken_pipe;
    part = body.substr(0, record);
  }
  co_return error_code{};
}

// -- headers ------------------------------------------------------------------

/// Also marks the connection as the most recently used one.
client_headers http_connection::client_part() {
  if (const auto places = shared_.all.places.lock(); ticket_ != 0) {
    places->leave(place_, ticket_);
    ticket_ = places->enter(place_, this);
  }
  const auto& head = parser_->get();
  return {
    .authorization = head[boost::beast::http::field::authorization],
    .uid = head["X-Uid"],
    .device_flag = head["X-Device-Flag"],
    .address
    = shared_.proxies.empty() ? place_ : shared_.client_of(peer_, forwarded_),
    .body_bytes = parser_->chunked() ? shared_.body_bytes_max()
                                     : parser_->content_length().value_or(0),
    .host = head[boost::beast::http::field::host],
    .is_https = tls_ || head["X-Forwarded-Proto"].starts_with("https"),
  };
}

} // namespace jindou::actors::http
