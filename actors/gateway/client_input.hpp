#pragma once

#include "actors/basics/net/websocket/websocket_framing.hpp"
#include "actors/gateway/inbox.hpp"
#include "actors/gateway/json_inbox.hpp"
#include "actors/gateway/send_pace.hpp"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>

namespace jindou::actors {

/// Parses the bytes of one client into requests. The input is binary frames or
/// JSON-RPC, with or without WebSocket framing. In all results, `violation` is
/// a string literal that describes a protocol error, or is empty if there was
/// none. Pure.
class client_input {
public:
  /// The response at the WebSocket level, such as a pong or a close frame.
  struct reaction {
    byte_vector reply;
    bool closes = false; // True if the connection must close after `reply`.
    std::string_view violation;
  };

  /// The result of parsing the CONNECT. If it has neither a CONNECT nor a
  /// violation, more bytes are needed.
  struct parsed_connect : json_inbox::first_request {
    bool json_rpc = false;
    std::string_view violation;
  };

  struct batch : json_inbox::batch {
    std::string_view violation;
  };

  /// Treats all further input as WebSocket messages.
  void upgrade() {
    websocket_ = std::make_unique<websocket::reader>();
  }

  bool is_upgraded() const {
    return websocket_ != nullptr;
  }

  /// Appends bytes that were read from the socket. The function may overwrite
  /// `bytes`.
  reaction add(std::span<std::byte> bytes, std::int64_t now_ms);

  /// Parses the CONNECT. Its first byte decides whether the client uses binary
  /// frames or JSON-RPC.
  parsed_connect parse_connect(bool may_be_json,
                               wire::jsonrpc::v3::offer offered = {});

  /// Parses the next batch of requests from the buffered bytes. The batch has
  /// at most `sends_max` SENDs and SUBs. `inbox::cut` and `json_inbox::cut`
  /// describe the other limits.
  batch parse(std::uint8_t version, std::size_t sends_max,
              std::size_t others_max, std::int64_t now_ms);

  /// True if the last read was so large that the client evidently sends faster
  /// than it is served.
  bool is_backlog(std::uint8_t version) const;

  /// Returns the number of buffered bytes that are not parsed yet.
  std::size_t size() const {
    return inbox_.size();
  }

  /// True if that is more than a connection may keep while memory is low.
  bool is_large() const {
    return size() > low_memory_bytes_max;
  }

private:
  /// About as much as an idle user takes.
  static constexpr std::size_t low_memory_bytes_max = 4 << 10;

  reaction unwrap(std::span<std::byte>& bytes, std::int64_t now_ms);
  bool is_idle_flood(std::size_t n, std::int64_t now_ms);

  inbox inbox_;
  std::unique_ptr<websocket::reader> websocket_;
  std::unique_ptr<json_inbox> json_;
  second_count idle_frames_;
  std::size_t refused_in_a_row_ = 0;
  bool long_read_ = false;
};

/// Returns the log text for invalid first bytes of a connection. The text is
/// `usual`, unless the bytes are a PROXY header from a proxy that is not
/// configured as trusted.
std::string_view violation_at_start(byte_span bytes, std::string_view usual);

} // namespace jindou::actors
