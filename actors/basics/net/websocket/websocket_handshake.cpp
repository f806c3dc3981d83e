#include "actors/basics/net/websocket/websocket_handshake.hpp"

#include "actors/basics/net/request_start.hpp"
#include "messages/system/numbers.hpp"
#include "messages/wire/base64.hpp"

#include <boost/asio/buffer.hpp>
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/rfc7230.hpp>
#include <openssl/evp.h>

#include <algorithm>
#include <array>

namespace jindou::actors::websocket {

namespace http = boost::beast::http;

namespace {

constexpr std::string_view end_of_request{"\r\n\r\n"};

using request = http::request_header<>;

handshake refused(std::string_view status,
                  std::string_view more = "Connection: close\r\n") {
  handshake res;
  res.what = handshake::verdict::refused;
  res.response.append("HTTP/1.1 ").append(status).append("\r\n");
  res.response.append(more).append("Content-Length: 0\r\n\r\n");
  return res;
}

/// Says whether `text` is a base64 text of 16 bytes.
bool is_key(std::string_view text) {
  std::array<std::byte, wire::base64_bytes_max(24)> bytes;
  return text.size() == 24 && wire::base64_decode(text, bytes.data()) == 16;
}

/// Says whether `name` has `token` in its list, which may be written in several
/// lines.
bool lists(const request& x, http::field name, std::string_view token) {
  auto [first, last] = x.equal_range(name);
  return std::any_of(first, last, [token](auto& line) {
    return http::token_list{line.value()}.exists({token.data(), token.size()});
  });
}

bool has_key(const request& x) {
  return x.method() == http::verb::get
         && is_key(x[http::field::sec_websocket_key]);
}

bool asks_for_upgrade(const request& x) {
  return x.version() >= 11 && lists(x, http::field::connection, "upgrade")
         && lists(x, http::field::upgrade, "websocket");
}

/// Returns the lists in all fields of that name as one.
std::string joined(const request& x, std::string_view name) {
  std::string res;
  auto [first, last] = x.equal_range({name.data(), name.size()});
  for (auto i = first; i != last; ++i) {
    if (i != first)
      res += ',';
    res.append(i->value().data(), i->value().size());
  }
  return res;
}

/// X-Real-IP counts only where there is no list: who writes lists may pass on
/// what the client says there.
void read_forwarded(const request& x, handshake& to) {
  auto* name
    = x.find("X-Forwarded-For") != x.end() ? "X-Forwarded-For" : "X-Real-IP";
  to.forwarded = joined(x, name);
  to.forwarded_port
    = leading_number<std::uint16_t>(x["X-Real-Port"]).value_or(0);
}

handshake answer(const request& x) {
  if (!has_key(x) || !asks_for_upgrade(x))
    return refused("400 Bad Request");
  if (x[http::field::sec_websocket_version] != "13")
    return refused("426 Upgrade Required",
                   "Sec-WebSocket-Version: 13\r\n"
                   "Upgrade: websocket\r\nConnection: Upgrade, close\r\n");
  handshake res;
  res.what = handshake::verdict::accepted;
  res.response = "HTTP/1.1 101 Switching Protocols\r\n"
                 "Upgrade: websocket\r\nConnection: Upgrade\r\n"
                 "Sec-WebSocket-Accept: "
                 + accept_key(x[http::field::sec_websocket_key]) + "\r\n\r\n";
  return res;
}

} // namespace

handshake answer_request(const request& x) {
  auto res = answer(x);
  read_forwarded(x, res);
  res.target = x.target();
  res.lacks_upgrade = has_key(x) && !asks_for_upgrade(x);
  return res;
}

handshake read_handshake(std::string_view input) {
  auto begin = empty_lines(input);
  auto text = input.substr(begin);
  if (!may_begin_request(text))
    return refused("400 Bad Request");
  auto end = input.find(end_of_request, begin);
  if (end == std::string_view::npos && input.size() < request_bytes_max)
    return {};
  if (end >= request_bytes_max) // npos is
    return refused("431 Request Header Fields Too Large");
  auto taken = end + end_of_request.size();
  http::request_parser<http::empty_body> parser;
  parser.header_limit(request_bytes_max + 1);
  boost::system::error_code ec;
  parser.put(boost::asio::buffer(text.data(), taken - begin), ec);
  if (ec || !parser.is_header_done())
    return refused("400 Bad Request");
  auto res = answer_request(parser.get());
  res.taken = taken;
  return res;
}

bool has_parameter(std::string_view target, std::string_view name) {
  for (auto at = target.find('?'); at < target.size(); at = target.find('&')) {
    target.remove_prefix(at + 1);
    if (target.substr(0, target.find_first_of("=&")) == name)
      return true;
  }
  return false;
}

std::string accept_key(std::string_view key) {
  std::string text{key};
  text += "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"; // fixed by RFC 6455
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest;
  std::size_t size = 0;
  if (EVP_Q_digest(nullptr, "SHA1", nullptr, text.data(), text.size(),
                   digest.data(), &size)
      != 1)
    return {};
  return wire::base64_encode(
    {reinterpret_cast<const std::byte*>(digest.data()), size});
}

} // namespace jindou::actors::websocket
