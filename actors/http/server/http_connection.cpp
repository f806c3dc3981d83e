#include "actors/http/server/http_connection.hpp"

#include "actors/http/api/answers.hpp"
#include "actors/http/server/query.hpp"
#include "actors/http/server/request_head.hpp"
#include "actors/log.hpp"
#include "actors/request_start.hpp"
#include "actors/steady_ms.hpp"
#include "messages/counter.hpp"

#include <boost/asio/redirect_error.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/http/message.hpp>
#include <boost/beast/http/read.hpp>
#include <boost/beast/http/write.hpp>

#include <exception>

namespace jindou::actors::http {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace wire_http = boost::beast::http;

namespace {

/// What one read may take in beyond what the parser has consumed.
constexpr std::size_t buffer_bytes_max = 64 << 10;

/// What one read of a header asks for.
constexpr std::size_t read_bytes = 4 << 10;

/// Of the body of a request that anybody may make. Nobody reads it, but some
/// clients send one with every GET.
constexpr std::size_t idle_body_bytes_max = 16 << 10;

/// How long a refused body is read: in all, and for each part of that size, so
/// that nobody stays by sending next to nothing.
constexpr std::chrono::seconds linger_time{30};
constexpr std::chrono::seconds part_time{2};
constexpr std::size_t part_bytes = 16 << 10;

constexpr std::string_view text_plain = "text/plain; charset=utf-8";

auto into(boost::system::error_code& ec) {
  return asio::redirect_error(asio::use_awaitable, ec);
}

std::string_view text_of(const beast::flat_buffer& x) {
  return {static_cast<const char*>(x.data().data()), x.size()};
}

unsigned status_of(boost::system::error_code why) {
  if (why == wire_http::error::header_limit
      || why == wire_http::error::buffer_overflow)
    return 431;
  if (why == wire_http::error::body_limit)
    return 413;
  if (why == wire_http::error::bad_version)
    return 505;
  return 400;
}

/// Whether the client is to blame, and not the node.
bool is_refusal(unsigned status) {
  return status / 100 == 4 || status == 505;
}

std::string_view phrase_of(unsigned status) {
  return wire_http::obsolete_reason(static_cast<wire_http::status>(status));
}

} // namespace

http_connection::http_connection(asio::ip::tcp::socket socket, http_port port,
                                 http_shared& shared)
    : socket_(std::move(socket)),
      watchdog_(socket_.get_executor()),
      port_(port),
      shared_(shared),
      buffer_(buffer_bytes_max) {
  ++shared_.connections;
}

http_connection::~http_connection() {
  --shared_.connections;
}

asio::awaitable<void> http_connection::run() {
  auto self = shared_from_this(); // keeps this alive while it waits
  auto more = true;
  while (more && !shared_.stopping) {
    receiving_ = true;
    more = co_await wait_for_request();
    if (more)
      more = co_await serve_one();
    parser_.reset(); // with the body, while the next one is waited for
  }
  unwatch();
}

void http_connection::finish() {
  if (receiving_)
    socket_.cancel();
}

// -- one request --------------------------------------------------------------

/// Waits without a buffer, and passes over empty lines.
asio::awaitable<bool> http_connection::wait_for_request() {
  error_code ec;
  watch(shared_.options.times.idle);
  for (;;) {
    buffer_.consume(empty_lines(text_of(buffer_)));
    if (buffer_.size() > 0 && text_of(buffer_) != "\r")
      co_return true;
    co_await socket_.async_wait(asio::ip::tcp::socket::wait_read, into(ec));
    if (ec)
      co_return false;
    auto room = buffer_.prepare(read_bytes);
    auto n = co_await socket_.async_read_some(room, into(ec));
    if (ec)
      co_return false;
    buffer_.commit(n);
  }
}

asio::awaitable<bool> http_connection::serve_one() {
  parser_.emplace();
  parser_->header_limit(limits::http_header_bytes_max);
  parser_->body_limit(shared_.options.body_bytes_max);
  watch(shared_.options.times.header);
  auto ec = co_await read_head();
  if (ec)
    co_return co_await refuse(ec);
  const auto& head = parser_->get();
  if (auto bad = fault_of_head(head); bad != 0)
    co_return co_await write_status(bad);
  auto token = head["token"];
  auto path = split_target(head.target()).path;
  auto what = admit(port_, head.method_string(), path, token, shared_.options);
  if (what.what != admission::kind::call)
    co_return co_await refuse_admission(what);
  co_return co_await serve_admitted(what);
}

/// Looks at the whole header before it is parsed: the parser joins folded
/// lines, which somebody in front of us may take for lines of their own.
asio::awaitable<http_connection::error_code> http_connection::read_head() {
  error_code ec;
  std::size_t looked_at = 0;
  auto size = head_size(text_of(buffer_), looked_at);
  while (!size) {
    if (!may_begin_request(text_of(buffer_)))
      co_return wire_http::error::bad_method;
    looked_at = buffer_.size();
    if (looked_at > limits::http_header_bytes_max)
      co_return wire_http::error::header_limit;
    auto room = buffer_.prepare(read_bytes);
    auto n = co_await socket_.async_read_some(room, into(ec));
    if (ec)
      co_return ec;
    buffer_.commit(n);
    size = head_size(text_of(buffer_), looked_at);
  }
  if (!has_plain_lines(text_of(buffer_).substr(0, *size)))
    co_return wire_http::error::bad_field;
  buffer_.consume(parser_->put(buffer_.data(), ec));
  co_return ec;
}

asio::awaitable<bool> http_connection::serve_admitted(const admission& what) {
  if (what.open && !is_small_body())
    co_return co_await write_status(413);
  auto good = co_await read_body();
  if (!good)
    co_return false;
  unwatch();
  receiving_ = false;
  auto answer = co_await call(what.handler);
  co_return co_await write(std::move(answer), parser_->keep_alive());
}

/// Of a body in chunks the parser sees to the bound.
bool http_connection::is_small_body() {
  if (parser_->is_done())
    return true;
  parser_->body_limit(idle_body_bytes_max);
  return parser_->content_length().value_or(0) <= idle_body_bytes_max;
}

asio::awaitable<bool> http_connection::refuse_admission(const admission& what) {
  using kind = admission::kind;
  http_answer answer{404, "404 page not found", text_plain};
  if (what.what == kind::unauthorized)
    answer = {401, "", {}};
  else if (what.what == kind::preflight)
    answer = {204, "", {}};
  // An unread body would be taken for the next request.
  auto keep = parser_->keep_alive() && parser_->is_done();
  co_return co_await write(std::move(answer), keep);
}

asio::awaitable<bool> http_connection::read_body() {
  if (parser_->is_done())
    co_return true;
  error_code ec;
  watch(shared_.options.times.body);
  const auto& head = parser_->get();
  if (head.version() > 10
      && beast::iequals(head[wire_http::field::expect], "100-continue")) {
    constexpr std::string_view go_on = "HTTP/1.1 100 Continue\r\n\r\n";
    co_await asio::async_write(socket_, asio::buffer(go_on), into(ec));
  }
  if (!ec)
    co_await wire_http::async_read(socket_, buffer_, *parser_, into(ec));
  if (ec)
    co_return co_await refuse(ec);
  co_return true;
}

asio::awaitable<http_answer> http_connection::call(http_handler handler) {
  const auto& request = parser_->get();
  auto target = split_target(request.target());
  http_call x{shared_.options,
              shared_.demo,
              shared_.synced,
              socket_.get_executor(),
              shared_.gate,
              std::chrono::steady_clock::now() + shared_.options.times.request,
              target.path,
              target.query,
              request.body(),
              request["token"]};
  try {
    auto answer = co_await handler(x);
    co_return explained(std::move(answer), x.options.node);
  } catch (const std::exception& e) {
    log().error("[http-endpoint-threw] {} threw: {}", target.path, e.what());
  }
  co_return failure("internal error");
}

// -- answers ------------------------------------------------------------------

http_connection::response http_connection::response_of(http_answer answer,
                                                       bool keep_alive) const {
  response out;
  out.version(11);
  out.result(answer.status);
  if (!answer.content_type.empty())
    out.set(wire_http::field::content_type, answer.content_type);
  out.set("X-Content-Type-Options", "nosniff");
  if (port_ == http_port::api) // a page is to read refusals, too
    for (const auto& [name, value] : cors_fields())
      out.set(name, value);
  out.set(wire_http::field::connection, keep_alive ? "keep-alive" : "close");
  auto idle = std::chrono::floor<std::chrono::seconds>(
    shared_.options.times.idle - std::chrono::seconds{1});
  if (keep_alive && idle.count() > 0)
    out.set(wire_http::field::keep_alive,
            "timeout=" + std::to_string(idle.count()));
  out.body() = std::move(answer.body);
  if (answer.status != 204)
    out.prepare_payload();
  if (parser_->get().method() == wire_http::verb::head)
    out.body().clear();
  return out;
}

asio::awaitable<bool> http_connection::write(http_answer answer,
                                             bool keep_alive) {
  receiving_ = false;
  shared_.options.counters->add(counter::http_requests);
  if (answer.status >= 400)
    shared_.options.counters->add(counter::http_errors);
  if (is_refusal(answer.status))
    shared_.complain(socket_, phrase_of(answer.status));
  keep_alive = keep_alive && !shared_.stopping;
  auto out = response_of(std::move(answer), keep_alive);
  error_code ec;
  watch(shared_.options.times.write);
  co_await wire_http::async_write(socket_, out, into(ec));
  if (!ec && !keep_alive)
    co_await linger();
  co_return !ec && keep_alive;
}

asio::awaitable<bool> http_connection::write_status(unsigned status) {
  // A named answer: g++ 12 destroys some temporaries of co_await twice.
  http_answer answer{status, {}, text_plain};
  co_return co_await write(std::move(answer), false);
}

void http_shared::complain(const asio::ip::tcp::socket& peer,
                           std::string_view why) {
  auto others = complaints.admit(why, steady_ms());
  boost::system::error_code ec;
  if (auto from = peer.remote_endpoint(ec); others && !ec)
    log().info("[http-refused] {} is refused: {} ({} others since the last "
               "line)",
               from.address().to_string(), why, *others);
}

asio::awaitable<bool> http_connection::refuse(error_code why) {
  auto in_request = parser_->got_some() || buffer_.size() > 0;
  if (timed_out_ && in_request)
    co_return co_await write_status(408);
  if (why.category()
        == wire_http::make_error_code(wire_http::error{}).category()
      && why != wire_http::error::end_of_stream
      && why != wire_http::error::partial_message)
    co_return co_await write_status(status_of(why));
  co_return false;
}

/// Closing with unread bytes would reset the connection, and who sends a large
/// body would see that and not the answer. So the peer is read to its end.
asio::awaitable<void> http_connection::linger() {
  error_code ec;
  socket_.shutdown(asio::ip::tcp::socket::shutdown_send, ec);
  auto end = std::chrono::steady_clock::now() + linger_time;
  auto read = part_bytes;
  while (!ec && !shared_.stopping && std::chrono::steady_clock::now() < end) {
    if (read >= part_bytes) {
      watch(part_time);
      read = 0;
    }
    read += co_await socket_.async_read_some(asio::buffer(shared_.waste),
                                             into(ec));
  }
}

void http_connection::watch(std::chrono::milliseconds limit) {
  timed_out_ = false;
  await_expiry(limit);
}

/// Ends what is waited for when the time is up, and again until it has ended: a
/// read that has just come to its end begins another one.
void http_connection::await_expiry(std::chrono::milliseconds limit) {
  watchdog_.expires_after(limit);
  watchdog_.async_wait([weak = weak_from_this()](error_code ec) {
    auto self = weak.lock();
    // A watch that was renewed in the last moment may still come here.
    if (ec || !self
        || self->watchdog_.expiry() > std::chrono::steady_clock::now())
      return;
    self->timed_out_ = true;
    self->socket_.cancel();
    self->await_expiry(std::chrono::seconds{1});
  });
}

void http_connection::unwatch() {
  watchdog_.expires_at(std::chrono::steady_clock::time_point::max());
}

} // namespace jindou::actors::http
