#pragma once

#include <boost/beast/http/fields.hpp>
#include <boost/beast/http/message.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

/// The HTTP request with which a WebSocket begins, pure. Any path and any Host
/// are accepted; neither sub-protocol nor extension is negotiated.
namespace jindou::actors::websocket {

/// Longest request.
constexpr std::size_t request_bytes_max = 8 << 10;

struct handshake {
  enum class verdict : std::uint8_t {
    more,     ///< the request is not complete
    accepted, ///< send `response`; frames follow
    refused,  ///< send `response`, then close
  };

  verdict what = verdict::more;
  std::size_t taken = 0; // bytes of the request
  std::string response;
  /// What proxies say of the client, for `read_forwarded`: all that stands in
  /// X-Forwarded-For, or X-Real-IP where there is none.
  std::string forwarded;
  /// X-Real-Port.
  std::uint16_t forwarded_port = 0;
  /// Of the request line.
  std::string target;
  /// True if the request has the key of a WebSocket, but does not ask for the
  /// upgrade. A proxy that does not know WebSocket passes it on like that.
  bool lacks_upgrade = false;
};

/// Decides on a request that is parsed already. `taken` stays 0.
handshake answer_request(const boost::beast::http::request_header<>& x);

/// Reads the request at the start of `input`.
handshake read_handshake(std::string_view input);

/// Whether the query of a target has a parameter that is spelled `name`.
bool has_parameter(std::string_view target, std::string_view name);

/// Returns the answer to a `Sec-WebSocket-Key`.
std::string accept_key(std::string_view key);

} // namespace jindou::actors::websocket
