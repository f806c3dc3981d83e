#pragma once

#include "actors/http/server/error_outcome.hpp"
#include "actors/http/server/http_service.hpp"
#include "actors/http/server/http_shared.hpp"
#include "actors/http/server/stream_arrivals.hpp"

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace jindou::actors {
class tls_stream;
} // namespace jindou::actors

namespace jindou::actors::http {

/// One connection: reads a request, answers it, reads the next. Lives on one
/// thread of its listener, kept alive by whatever it waits for.
class http_connection : public std::enable_shared_from_this<http_connection> {
public:
  /// No data has arrived before `arrived_ms`. See `arrival_clock`.
  http_connection(boost::asio::ip::tcp::socket socket, http_port port,
                  http_shared& shared, std::int64_t arrived_ms);
  ~http_connection();

  http_connection(const http_connection&) = delete;
  http_connection& operator=(const http_connection&) = delete;

  /// Serves until the peer or a limit ends it. Call once. `self` keeps the
  /// connection alive until then.
  waiting<void> run(std::shared_ptr<http_connection> self);

  /// Ends the connection after the request under way, at once if none has come
  /// whole: nobody was promised anything. To be repeated: it does not end a
  /// read that is just between two parts.
  void finish();

  bool is_open_at(http_port port) const {
    return port_ == port && socket_.is_open();
  }

  /// True until the connection has called an endpoint that is not open to all.
  bool is_anonymous() const {
    return anonymous_;
  }

  /// Closes the socket at once, to free its place for a new connection.
  void evict();

  /// Applies the connection limits of the client API. Returns false if the
  /// connection must not run. The thread that has accepted it calls this.
  bool enter_client_port();

  /// Notes how many bytes have arrived, which dates the later ones. Returns
  /// false if the connection is idle, and so leaves `http_shared::busy`.
  /// Shape: `now` was read before this call.
  bool note_arrivals(std::int64_t now);

private:
  friend class file_transfer;
  friend class public_request;

  using error_code = boost::system::error_code;
  using request_parser
    = boost::beast::http::request_parser<boost::beast::http::string_body>;

  std::uint64_t bytes_read() const;
  void date_request();

  // -- one request: false ends the connection ---------------------------------
  waiting<bool> wait_for_request(std::chrono::milliseconds limit);
  waiting<bool> serve_one();
  waiting<bool> respond(http_request asked, admission what);
  waiting<error_code> read_head();
  /// If `gated`, the read ends with `no_memory` while memory is low.
  /// Probes, metrics and backups are not gated. The read stops early when it
  /// has more than `enough` bytes, and another call continues it.
  waiting<error_code> read_body(bool gated, std::size_t enough = SIZE_MAX);
  waiting<error_code> read_some(std::size_t bytes_max);
  error_code parse_buffer();
  http_request request() const;
  std::shared_ptr<const browser_request> browser_part() const;
  bool keep_for_browser();

  // -- the client API ---------------------------------------------------------
  waiting<bool> begin_for_client();
  waiting<bool> read_proxy_line();
  waiting<bool> shake_hands();
  bool take_place();
  void leave_place();
  client_headers client_part();
  waiting<error_code> read_tls();
  waiting<error_code> write_tls(std::string_view head, std::string_view body);

  // -- answers ----------------------------------------------------------------
  http_answer reject_for_memory(error_outcome outcome);
  std::string head_of(const http_answer& answer, bool keep_alive,
                      std::uint64_t body_bytes) const;
  void note_refusal(const http_answer& answer);
  waiting<bool> write(http_answer answer, bool keep_alive);
  waiting<bool> write_status(unsigned status);
  waiting<error_code> write_all(std::string_view head, std::string_view body);
  waiting<bool> refuse(error_code why);
  waiting<void> linger();

  /// Cancels what the socket waits for after `limit`, or later if
  /// `keeps_pace_` is set.
  void watch(std::chrono::milliseconds limit);
  void await_expiry(std::chrono::milliseconds limit);
  void unwatch();

  boost::asio::ip::tcp::socket socket_;
  boost::asio::steady_timer watchdog_;
  http_port port_;
  http_shared& shared_;
  boost::beast::flat_buffer buffer_;
  /// The current request, or the next one, has not arrived before this time.
  std::int64_t arrived_ms_;
  stream_arrivals stream_arrivals_;
  /// The bytes that were read from the socket without TLS.
  std::uint64_t plain_bytes_ = 0;
  /// The value of `bytes_read` before the latest TLS record.
  std::uint64_t record_offset_ = 0;
  /// The address of the peer, or of the client that its PROXY header has named.
  boost::asio::ip::address peer_;
  std::uint16_t peer_port_ = 0;
  bool has_proxy_line_ = false;
  std::unique_ptr<tls_stream> tls_;
  /// The entry in `listener_limits::places`, or 0, and the address of that
  /// entry. The lock of the places guards the ticket.
  std::uint64_t ticket_ = 0;
  std::string place_;
  std::optional<request_parser> parser_;
  std::optional<std::string> forwarded_; // see `http_shared::complain`
  /// While it is set, the time limit ends only when this returns false.
  std::function<bool()> keeps_pace_;
  /// The size up to which `linger` reads a rejected upload, or 0.
  std::uint64_t rejected_upload_bytes_ = 0;
  bool receiving_ = false; // a request, or waits for one
  bool serving_ = false;   // from a request's first byte on
  bool listed_as_busy_ = false;
  bool timed_out_ = false;
  bool anonymous_ = true;
  bool kept_for_browser_ = false;
};

} // namespace jindou::actors::http
