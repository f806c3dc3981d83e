#pragma once

#include "actors/http/server/http_listener.hpp"
#include "actors/http/server/http_service.hpp"
#include "actors/log_limit.hpp"
#include "actors/net/address_list.hpp"

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

#include <array>
#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace jindou::actors::http {

/// What all connections of a listener share. Lives on the HTTP thread.
struct http_shared {
  server_options options;
  std::unique_ptr<http_service> service;
  address_list proxies;
  std::shared_ptr<loop_gate> gate;
  std::size_t connections = 0;
  bool stopping = false;
  log_limits<std::string_view> complaints{1'000};
  std::array<char, 64 << 10> waste; // where unread bodies go

  /// Says in the log what a client is refused for, unless it was said of late.
  /// `why` is a literal: it is the kind of the line.
  /// Shape: `forwarded` is `X-Forwarded-For`; nothing if no header was read.
  void complain(const boost::asio::ip::tcp::socket& peer,
                const std::optional<std::string>& forwarded,
                std::string_view why);
};

/// One connection: reads a request, answers it, reads the next. Lives on the
/// HTTP thread, kept alive by whatever it waits for.
class http_connection : public std::enable_shared_from_this<http_connection> {
public:
  http_connection(boost::asio::ip::tcp::socket socket, http_port port,
                  http_shared& shared);
  ~http_connection();

  http_connection(const http_connection&) = delete;
  http_connection& operator=(const http_connection&) = delete;

  /// Serves until the peer or a limit ends it. Call once.
  waiting<void> run();

  /// Ends the connection after the request under way, at once if none has come
  /// whole: nobody was promised anything. To be repeated: it does not end a
  /// read that is just between two parts.
  void finish();

private:
  using error_code = boost::system::error_code;
  using request_parser
    = boost::beast::http::request_parser<boost::beast::http::string_body>;

  // -- one request: false ends the connection ---------------------------------
  waiting<bool> wait_for_request();
  waiting<bool> serve_one();
  waiting<error_code> read_head();
  /// If `gated`, the read ends with `no_memory` while memory is low.
  /// Probes, metrics and backups are not gated.
  waiting<error_code> read_body(bool gated);
  waiting<error_code> read_some(std::size_t bytes_max);
  error_code parse_buffer();
  http_request request() const;
  bool is_small_body();

  // -- answers ----------------------------------------------------------------
  bool lacks_memory() const;
  bool can_keep(const http_answer& answer) const;
  http_answer reject_for_memory();
  std::string head_of(const http_answer& answer, bool keep_alive) const;
  void note_refusal(const http_answer& answer);
  waiting<bool> write(http_answer answer, bool keep_alive);
  waiting<bool> write_status(unsigned status);
  waiting<error_code> write_all(std::string_view head, std::string_view body);
  waiting<bool> refuse(error_code why);
  waiting<void> linger();

  /// Cancels what the socket waits for after `limit`.
  void watch(std::chrono::milliseconds limit);
  void await_expiry(std::chrono::milliseconds limit);
  void unwatch();

  boost::asio::ip::tcp::socket socket_;
  boost::asio::steady_timer watchdog_;
  http_port port_;
  http_shared& shared_;
  boost::beast::flat_buffer buffer_;
  std::optional<request_parser> parser_;
  std::optional<std::string> forwarded_; // see `http_shared::complain`
  bool receiving_ = false;               // a request, or waits for one
  bool timed_out_ = false;
};

} // namespace jindou::actors::http
