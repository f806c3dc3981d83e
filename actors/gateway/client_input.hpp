#pragma once

#include "actors/gateway/inbox.hpp"
#include "actors/gateway/json_inbox.hpp"
#include "actors/gateway/send_pace.hpp"
#include "actors/net/websocket_framing.hpp"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>

namespace jindou::actors {

/// Makes requests of what one client sends: frames or JSON-RPC, bare or in
/// WebSocket messages. Pure. A `violation` is a literal that says what was
/// against the protocol, empty if nothing.
class client_input {
public:
  /// What is answered below the frames.
  struct reaction {
    byte_vector reply;
    bool closes = false; // nothing may follow the reply
    std::string_view violation;
  };

  /// Neither CONNECT nor violation: more bytes are needed.
  struct greeting : json_inbox::first_request {
    bool json_rpc = false;
    std::string_view violation;
  };

  struct batch : json_inbox::batch {
    std::string_view violation;
  };

  /// Expects WebSocket messages from now on.
  void upgrade() {
    websocket_ = std::make_unique<websocket::reader>();
  }

  bool is_upgraded() const {
    return websocket_ != nullptr;
  }

  /// Adds what was read, and may overwrite it.
  reaction add(std::span<std::byte> bytes, std::int64_t now_ms);

  /// Cuts the CONNECT, whose first byte says what the client speaks.
  greeting cut_connect(bool may_be_json);

  /// Cuts as `inbox::cut` or `json_inbox::cut` does.
  batch cut(std::uint8_t version, std::size_t sends_max, std::size_t others_max,
            std::int64_t now_ms);

  /// Whether the last read says that the client sends faster than it is served.
  bool is_backlog(std::uint8_t version) const;

  /// Bytes that wait.
  std::size_t size() const {
    return inbox_.size();
  }

private:
  reaction unwrap(std::span<std::byte>& bytes, std::int64_t now_ms);
  bool is_idle_flood(std::size_t n, std::int64_t now_ms);

  inbox inbox_;
  std::unique_ptr<websocket::reader> websocket_;
  std::unique_ptr<json_inbox> json_;
  second_count idle_frames_;
  std::size_t refused_in_a_row_ = 0;
  bool long_read_ = false;
};

/// Says what is wrong with the first bytes of a client: `usual`, or that they
/// come from a balancer that nobody has told us of.
std::string_view violation_at_start(byte_span bytes, std::string_view usual);

} // namespace jindou::actors
