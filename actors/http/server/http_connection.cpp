#include "actors/http/server/http_connection.hpp"

#include "actors/basics/net/forwarded_client.hpp"
#include "actors/basics/net/parser_input.hpp"
#include "actors/basics/net/request_start.hpp"
#include "actors/basics/net/tls_stream.hpp"
#include "actors/chat/files/transfers/file_transfer.hpp"
#include "actors/http/server/public/public_paths.hpp"
#include "actors/http/server/public/public_port.hpp"
#include "actors/http/server/query.hpp"
#include "actors/http/server/request_head.hpp"
#include "messages/raft/cache_validity.hpp"

#include <boost/asio/redirect_error.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/beast/core/read_size.hpp>
#include <boost/beast/http/message.hpp>

namespace jindou::actors::http {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace wire_http = boost::beast::http;

namespace {

/// What one read may take in beyond what the parser has consumed.
constexpr std::size_t buffer_bytes_max = 64 << 10;

/// What one read of a header asks for.
constexpr std::size_t read_bytes = 4 << 10;

/// Of the body of a request that anybody may make. Only the demo page needs
/// one, but some clients send one with every GET.
constexpr std::size_t idle_body_bytes_max = 16 << 10;

/// How long a refused body is read: in all, and for each part of that size, so
/// that nobody stays by sending next to nothing.
constexpr std::chrono::seconds linger_time{30};
constexpr std::chrono::seconds part_time{2};
constexpr std::size_t part_bytes = 16 << 10;

/// The largest response that is sent while memory is critically low. The
/// responses to writes are smaller, so a caller still gets their outcome.
constexpr std::size_t low_memory_answer_bytes = 64 << 10;

auto into(boost::system::error_code& ec) {
  return asio::redirect_error(asio::use_awaitable, ec);
}

std::string_view text_of(const beast::flat_buffer& x) {
  return {static_cast<const char*>(x.data().data()), x.size()};
}

/// Of a body in chunks the parser sees to the bound.
bool is_small_body(wire_http::request_parser<wire_http::string_body>& parser) {
  if (parser.is_done())
    return true;
  parser.body_limit(idle_body_bytes_max);
  return parser.content_length().value_or(0) <= idle_body_bytes_max;
}

/// Counts `input`, which was just read.
bool lacks_memory(const http_shared& shared, const beast::flat_buffer& input) {
  return shared.options.memory->note(input.size())
         != memory_gate::level::normal;
}

/// A large response stays in memory until the caller has read it.
bool can_keep(const http_shared& shared, const http_answer& answer) {
  return answer.body.size() <= low_memory_answer_bytes
         || shared.options.memory->note(answer.body.size())
              != memory_gate::level::critical;
}

/// The signature of an upload limits its size.
std::uint64_t body_limit_for(const http_shared& shared, std::string_view head) {
  constexpr std::string_view method = "PUT ";
  if (!shared.all.transfers || !head.starts_with(method))
    return shared.body_bytes_max();
  head.remove_prefix(method.size());
  const auto path = head.substr(0, head.find_first_of(" ?#"));
  return shared.inner_path(path).starts_with(transfer_path)
           ? UINT64_MAX
           : shared.body_bytes_max();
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

} // namespace

http_connection::http_connection(asio::ip::tcp::socket socket, http_port port,
                                 http_shared& shared, std::int64_t arrived_ms)
    : socket_(std::move(socket)),
      watchdog_(socket_.get_executor()),
      port_(port),
      shared_(shared),
      buffer_(buffer_bytes_max),
      arrived_ms_(arrived_ms) {
  error_code closed;
  const auto peer = socket_.remote_endpoint(closed);
  peer_ = peer.address();
  peer_port_ = peer.port();
  ++shared_.connections;
}

http_connection::~http_connection() {
  leave_place();
  --shared_.connections;
  if (kept_for_browser_)
    --shared_.browser_connections;
}

waiting<void> http_connection::run(std::shared_ptr<http_connection>) {
  const auto& times = shared_.options.times;
  auto wait = times.idle;
  auto more = true;
  if (port_ == http_port::client) {
    wait = times.header;
    more = co_await begin_for_client();
  }
  while (more && !shared_.stopping) {
    receiving_ = true;
    more = co_await wait_for_request(std::exchange(wait, times.idle));
    if (more) {
      date_request();
      more = co_await serve_one();
    }
    serving_ = false;
    parser_.reset(); // with the body, while the next one is waited for
    forwarded_.reset();
  }
  unwatch();
}

void http_connection::finish() {
  error_code closed;
  if (receiving_)
    socket_.cancel(closed);
}

void http_connection::evict() {
  shared_.note_full_port(peer_);
  leave_place();
  error_code ignored;
  socket_.close(ignored);
}

// -- one request --------------------------------------------------------------

/// Waits without a buffer, and passes over empty lines.
waiting<bool>
http_connection::wait_for_request(std::chrono::milliseconds limit) {
  error_code ec;
  watch(limit);
  for (;;) {
    buffer_.consume(empty_lines(text_of(buffer_)));
    if (buffer_.size() > 0 && text_of(buffer_) != "\r")
      co_return true;
    const auto since = boot_clock_ms();
    co_await socket_.async_wait(asio::ip::tcp::socket::wait_read, into(ec));
    if (ec)
      co_return false;
    arrived_ms_ = shared_.arrivals.arrival(arrived_ms_, since);
    ec = co_await read_some(read_bytes);
    if (ec)
      co_return false;
  }
}

waiting<bool> http_connection::serve_one() {
  parser_.emplace();
  parser_->header_limit(shared_.header_bytes_max());
  watch(shared_.options.times.header);
  auto ec = co_await read_head();
  if (ec)
    co_return co_await refuse(ec);
  if (auto bad = fault_of_head(parser_->get()); bad != 0)
    co_return co_await write_status(bad);
  auto asked = request();
  if (shared_.is_public() && is_socket_path(asked.path))
    co_return co_await public_request{*this}.serve_socket();
  if (shared_.all.transfers && asked.path.starts_with(transfer_path)) {
    file_transfer transfer{*this};
    co_return co_await transfer.run(asked.path.substr(transfer_path.size()),
                                    asked.query);
  }
  if (port_ != http_port::client || asked.method == "GET")
    asked.browser = browser_part();
  if (port_ == http_port::client)
    asked.client = client_part();
  auto what = shared_.service->admit(asked);
  // Chunks announce no size, and many clients use them for a small body too.
  if (what.before_body && parser_->chunked()) {
    ec = co_await read_body(false, idle_body_bytes_max);
    if (ec)
      co_return co_await refuse(ec);
    if (parser_->is_done()) {
      asked.client.body_bytes = parser_->get().body().size();
      what = shared_.service->admit(asked);
    }
  }
  if (what.before_body) {
    unwatch();
    if (auto rejection = co_await what.before_body(asked))
      co_return co_await write(*std::move(rejection), false);
  }
  co_return co_await respond(std::move(asked), std::move(what));
}

waiting<bool> http_connection::respond(http_request asked, admission what) {
  if (what.handler) {
    anonymous_ = anonymous_ && what.open;
    if (what.open && port_ == http_port::api)
      asked.client.address = shared_.client_of(peer_, forwarded_);
    if (what.open && !is_small_body(*parser_))
      co_return co_await write_status(413);
    auto gated = port_ != http_port::monitor && !what.open;
    const auto began = shared_.arrivals.running_time(boot_clock_ms());
    auto ec = co_await read_body(gated);
    // A slow upload does not count toward the deadline, but a stall does.
    const auto upload = shared_.arrivals.running_time(boot_clock_ms()) - began;
    if (ec == asio::error::no_memory)
      co_return co_await write(reject_for_memory(error_outcome::not_done),
                               false);
    if (ec)
      co_return co_await refuse(ec);
    unwatch();
    receiving_ = false;
    asked.body = parser_->get().body();
    asked.writes_until
      = write_deadline_of(arrived_ms_ + upload, asked.body.size());
    what.answer = co_await what.handler(asked);
    if (gated && !can_keep(shared_, what.answer))
      what.answer = reject_for_memory(error_outcome::unknown);
    if (shared_.is_public() && what.answer.status == 200
        && (!what.open || asked.path == public_setup_path))
      public_request{*this}.check_proxy();
  }
  // An unread body would be taken for the next request.
  auto keep = parser_->keep_alive() && parser_->is_done()
              && (!what.from_browser || keep_for_browser());
  co_return co_await write(std::move(what.answer), keep);
}

/// Looks at the whole header before it is parsed: the parser joins folded
/// lines, which somebody in front of us may take for lines of their own.
waiting<http_connection::error_code> http_connection::read_head() {
  error_code ec;
  std::size_t looked_at = 0;
  auto size = head_size(text_of(buffer_), looked_at);
  while (!size) {
    if (!may_begin_request(text_of(buffer_)))
      co_return wire_http::error::bad_method;
    looked_at = buffer_.size();
    if (looked_at > shared_.header_bytes_max())
      co_return wire_http::error::header_limit;
    ec = co_await read_some(read_bytes);
    if (ec)
      co_return ec;
    size = head_size(text_of(buffer_), looked_at);
  }
  if (!has_plain_lines(text_of(buffer_).substr(0, *size)))
    co_return wire_http::error::bad_field;
  parser_->body_limit(body_limit_for(shared_, text_of(buffer_)));
  ec = parse_buffer();
  // Of the whole header and no more: the parser adds the client's trailers to
  // it.
  if (!shared_.proxies.empty() && (!ec || ec == wire_http::error::body_limit))
    forwarded_ = forwarded_for(parser_->get());
  if (forwarded_ == "") // as in the gateway
    forwarded_ = parser_->get()["X-Real-IP"];
  co_return ec;
}

waiting<http_connection::error_code>
http_connection::read_body(bool gated, std::size_t enough) {
  error_code ec;
  if (gated && lacks_memory(shared_, buffer_))
    co_return asio::error::no_memory;
  if (parser_->is_done())
    co_return ec;
  watch(shared_.options.times.body);
  const auto& head = parser_->get();
  if (head.version() > 10 && head.body().empty()
      && beast::iequals(head[wire_http::field::expect], "100-continue"))
    ec = co_await write_all("HTTP/1.1 100 Continue\r\n\r\n", "");
  parser_->eager(true);
  while (!ec && !parser_->is_done() && head.body().size() <= enough) {
    ec = parse_buffer();
    if (ec == wire_http::error::need_more)
      ec = co_await read_some(beast::read_size(buffer_, buffer_bytes_max));
    if (!ec && gated && lacks_memory(shared_, buffer_))
      co_return asio::error::no_memory;
  }
  co_return ec;
}

http_connection::error_code http_connection::parse_buffer() {
  error_code ec = wire_http::error::need_more;
  if (may_parse(*parser_, buffer_.size()))
    buffer_.consume(parser_->put(buffer_.cdata(), ec));
  return ec;
}

http_request http_connection::request() const {
  const auto& head = parser_->get();
  auto method = head.method_string();
  if (head.method() == wire_http::verb::head)
    method = "GET";
  auto [path, query] = split_target(head.target());
  return {.port = port_,
          .method = method,
          .path = shared_.inner_path(path),
          .query = query,
          .token = head["token"],
          .body = {},
          .gate = shared_.gate,
          .user_agent = head[wire_http::field::user_agent],
          .accept = head[wire_http::field::accept],
          .writes_until = write_deadline_of(arrived_ms_, 0)};
}

// -- failures -----------------------------------------------------------------

waiting<bool> http_connection::refuse(error_code why) {
  auto in_request = parser_->got_some() || buffer_.size() > 0;
  if (timed_out_ && in_request)
    co_return co_await write_status(408);
  if (why.category()
      == wire_http::make_error_code(wire_http::error::bad_method).category())
    co_return co_await write_status(status_of(why));
  co_return false;
}

/// Closing with unread bytes would reset the connection, and who sends a large
/// body would see that and not the answer. So the peer is read to its end.
waiting<void> http_connection::linger() {
  error_code ec;
  if (tls_ && socket_.is_open())
    tls_->say_end();
  socket_.shutdown(asio::ip::tcp::socket::shutdown_send, ec);
  // A rejected upload has as much time as an accepted one.
  const auto is_upload = rejected_upload_bytes_ > 0;
  auto end = std::chrono::steady_clock::now()
             + (is_upload ? transfer_pace::time_max : linger_time);
  auto read = part_bytes;
  // A client must not keep the thread busy with an endless stream.
  auto left = port_ == http_port::client
                ? 4 * shared_.body_bytes_max() + part_bytes
                : SIZE_MAX;
  // TLS adds to its size.
  left = std::max(left, rejected_upload_bytes_ + (rejected_upload_bytes_ / 8));
  while (!ec && !shared_.stopping && left > 0
         && std::chrono::steady_clock::now() < end) {
    if (read >= part_bytes) {
      watch(is_upload ? shared_.options.times.body : part_time);
      read = 0;
    }
    const auto n
      = co_await socket_.async_read_some(asio::buffer(shared_.waste), into(ec));
    read += n;
    left -= std::min(left, n);
  }
}

} // namespace jindou::actors::http
