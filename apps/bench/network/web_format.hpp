#pragma once

#include "apps/cli/connection/im_connection.hpp"

#include <string>
#include <string_view>

namespace jindou::bench {

/// Returns the value of the first member `name` in a JSON text, without its
/// quotes, or nothing. It is fast, and right only for the benchmark's own
/// texts. Shape: `name` has its quotes and the colon. The value has no escapes.
std::string_view json_member(std::string_view text, std::string_view name);

/// Returns the request for a CONNECT, a SEND or a RECVACK, or else for a PING.
std::string json_rpc_text(const wire::frame& f);

/// JSON-RPC over a WebSocket, with the texts that `@jindou/client` sends. As
/// that client, it acknowledges only stored messages, and holds the RECVACKs
/// back until the next frame.
class web_format final : public client::wire_format {
public:
  static constexpr std::size_t waiting_acks_max = 16;

  void encode(const wire::frame& f, byte_vector& out) override;
  void encode_waiting(byte_vector& out) override;
  std::size_t
  decode(byte_span input,
         const std::function<void(const wire::frame&)>& take) override;

  std::size_t waiting_acks() const {
    return waiting_acks_;
  }

private:
  /// The texts of the next WebSocket message, one in each line.
  std::string waiting_;
  std::size_t waiting_acks_ = 0;
  /// True once the response to the WebSocket handshake has arrived.
  bool upgraded_ = false;
};

} // namespace jindou::bench
