// How an `http_connection` writes, counts and logs its responses.

#include "actors/basics/log.hpp"
#include "actors/basics/steady_ms.hpp"
#include "actors/chat/files/transfers/transfer_rules.hpp"
#include "actors/http/server/http_connection.hpp"
#include "actors/http/server/send_buffer.hpp"
#include "messages/basics/origins.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/text/visible_text.hpp"

#include <boost/asio/redirect_error.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>
#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <functional>

namespace jindou::actors::http {

namespace asio = boost::asio;
namespace wire_http = boost::beast::http;

namespace {

/// A response stays in memory while it is written. This is enough for 2 MB at
/// 32 kbit/s.
constexpr std::chrono::milliseconds response_time_max
  = std::chrono::minutes{10};

constexpr std::chrono::milliseconds pace_check_interval{1'000};

/// Returns a check that the client keeps reading. It counts what leaves the
/// send buffer, because the kernel takes new bytes only after much has left.
std::function<bool()> pace_of_reader(asio::ip::tcp::socket& socket,
                                     std::chrono::milliseconds patience) {
  const auto began = steady_ms();
  return [&socket, began, pace = transfer_pace{patience, 0, began}]() mutable {
    const auto now = steady_ms();
    return pace.allows(-undelivered_bytes(socket), now)
           && now - began < response_time_max.count();
  };
}

/// What allows pages of other origins to call.
constexpr std::string_view cors_lines
  = "Access-Control-Allow-Origin: *\r\n"
    "Access-Control-Allow-Credentials: true\r\n"
    "Access-Control-Allow-Methods: POST, OPTIONS, GET, PUT, DELETE, PATCH\r\n"
    "Access-Control-Allow-Headers: Content-Type, Content-Length, "
    "Accept-Encoding, Authorization, Accept, Origin, Cache-Control, "
    "X-Requested-With, X-CSRF-Token, token, appid, sign, noncestr, "
    "timestamp\r\n";

/// Whether the client is to blame, and not the node.
bool is_refusal(unsigned status) {
  return status / 100 == 4 || status == 505;
}

std::string_view phrase_of(unsigned status) {
  return wire_http::obsolete_reason(static_cast<wire_http::status>(status));
}

/// Returns the headers of every response of the client API, with those of CORS.
std::string client_header_lines(const wire_http::request_header<>& head,
                                std::string_view origins) {
  std::string res = "Cache-Control: no-store\r\nVary: Origin\r\n";
  const auto origin = allowed_origin(origins, head[wire_http::field::origin]);
  if (origin.empty())
    return res;
  res.append("Access-Control-Allow-Origin: ").append(origin).append("\r\n");
  res += "Access-Control-Expose-Headers: X-WK-Content-Epoch, Retry-After\r\n";
  if (head.method() == wire_http::verb::options)
    res += "Access-Control-Allow-Methods: POST\r\n"
           "Access-Control-Allow-Headers: Authorization, Content-Type, X-Uid, "
           "X-Device-Flag\r\n"
           "Access-Control-Max-Age: 7200\r\n";
  return res;
}

void count_response(metrics& to, http_port port, unsigned status) {
  const auto client = port == http_port::client;
  to.add(client ? counter::client_api_requests : counter::http_requests);
  if (status >= 400)
    to.add(client ? counter::client_api_errors : counter::http_errors);
  if (client && status == 401)
    to.add(counter::client_api_unauthorized);
  if (client && status == 429)
    to.add(counter::client_api_rate_limited);
}

} // namespace

/// Nothing in it is the caller's text. Beast's serializer would take seconds to
/// compile for these few lines.
std::string http_connection::head_of(const http_answer& answer, bool keep_alive,
                                     std::uint64_t body_bytes) const {
  auto out = fmt::format("HTTP/1.1 {} {}\r\n", answer.status,
                         phrase_of(answer.status));
  if (!answer.content_type.empty())
    out.append("Content-Type: ").append(answer.content_type).append("\r\n");
  out += "X-Content-Type-Options: nosniff\r\n";
  if (port_ == http_port::api) // a page is to read refusals, too
    out += cors_lines;
  out += answer.header_lines;
  if (answer.content_epoch)
    out += fmt::format("X-WK-Content-Epoch: {}\r\n", *answer.content_epoch);
  // A public file has its own rules for caches and for other origins.
  const auto is_public = answer.header_lines.starts_with("Cache-Control:");
  if (port_ == http_port::client && !is_public)
    out += client_header_lines(parser_->get(),
                               shared_.options.config->client_api.origins);
  else if (answer.content_epoch)
    out += "Access-Control-Expose-Headers: X-WK-Content-Epoch\r\n";
  out += keep_alive ? "Connection: keep-alive\r\n" : "Connection: close\r\n";
  auto idle = shared_.options.times.idle / std::chrono::seconds{1} - 1;
  if (keep_alive && idle > 0)
    out += fmt::format("Keep-Alive: timeout={}\r\n", idle);
  if (answer.status != 204 && answer.status != 304)
    out += fmt::format("Content-Length: {}\r\n", body_bytes);
  out += "\r\n";
  return out;
}

/// Without the query, and no refusal repeats a token or a payload.
void http_connection::note_refusal(const http_answer& answer) {
  constexpr std::size_t shown = 400;
  auto phrase = phrase_of(answer.status);
  shared_.complain(peer_, forwarded_, phrase);
  if (!log().should_log(spdlog::level::debug))
    return;
  auto asked = request();
  log().debug("[http-call-refused] rejected {} {} from {} with "
              "status {}: {}",
              asked.method.substr(0, shown),
              visible(asked.path.substr(0, shown)),
              shared_.client_of(peer_, forwarded_), answer.status,
              visible(answer.body.empty() ? phrase : answer.body));
}

waiting<bool> http_connection::write(http_answer answer, bool keep_alive) {
  receiving_ = false;
  count_response(*shared_.options.counters, port_, answer.status);
  if (is_refusal(answer.status))
    note_refusal(answer);
  keep_alive = keep_alive && !shared_.stopping;
  auto head = head_of(answer, keep_alive, answer.body.size());
  if (parser_->get().method() == wire_http::verb::head)
    answer.body.clear();
  const auto patience = shared_.options.times.write;
  const auto is_large = std::ssize(answer.body) > transfer_pace::step_bytes;
  if (is_large)
    keeps_pace_ = pace_of_reader(socket_, patience);
  watch(is_large ? std::min(patience, pace_check_interval) : patience);
  auto ec = co_await write_all(head, answer.body);
  if (is_large) {
    keeps_pace_ = nullptr;
    watch(patience);
  }
  if (!ec && !keep_alive)
    co_await linger();
  co_return !ec && keep_alive;
}

waiting<bool> http_connection::write_status(unsigned status) {
  if (port_ == http_port::monitor)
    return write({status, {}, "text/plain; charset=utf-8"}, false);
  auto body = fmt::format(
    R"({{"status":{},{}"msg":"{}","outcome":"{}"}})", status,
    port_ == http_port::client ? R"("code":"invalid_request",)" : "",
    phrase_of(status),
    to_string(error_outcome_of(is_temporary_status(status), false)));
  return write({status, std::move(body)}, false);
}

waiting<http_connection::error_code>
http_connection::write_all(std::string_view head, std::string_view body) {
  if (tls_)
    co_return co_await write_tls(head, body);
  error_code ec;
  std::array parts{asio::buffer(head), asio::buffer(body)};
  co_await asio::async_write(socket_, parts,
                             asio::redirect_error(asio::use_awaitable, ec));
  co_return ec;
}

} // namespace jindou::actors::http
