#include "actors/gateway/client_input.hpp"

#include "actors/basics/net/proxy_header.hpp"
#include "messages/rate_limits.hpp"

#include <optional>
#include <utility>

namespace jindou::actors {

namespace {

/// The maximum number of bytes that are buffered for an incomplete CONNECT.
constexpr std::size_t connect_bytes_max = 64 << 10;

/// The maximum amount of white space before the CONNECT. The limit is small
/// because every read scans all of it again.
constexpr std::size_t blanks_max = 1 << 10;

/// A read of more bytes than this marks a high-rate sender, unless it holds a
/// single message. The value equals about 30 SENDs of typical size.
constexpr std::size_t bulk_bytes = 8 << 10;

/// The maximum number of consecutive invalid JSON-RPC texts. A real client
/// never sends more, and each one costs the server more work than the sender.
constexpr std::size_t refused_in_a_row_max = 100;

constexpr std::string_view idle_flood = "too many PINGs";

} // namespace

std::string_view violation_at_start(byte_span bytes, std::string_view usual) {
  auto x = read_proxy_header(bytes).what;
  return x == proxy_header::verdict::found || x == proxy_header::verdict::broken
           ? "PROXY header from an address that is not in "
             "gateway.trusted-proxies"
           : usual;
}

client_input::reaction client_input::add(std::span<std::byte> bytes,
                                         std::int64_t now_ms) {
  auto res = websocket_ ? unwrap(bytes, now_ms) : reaction{};
  if (!bytes.empty())
    inbox_.add(bytes);
  long_read_ = bytes.size() > bulk_bytes;
  return res;
}

/// Removes the WebSocket framing in place, so that `bytes` holds only the
/// payload. If one read contains several pings, only the last one gets a pong,
/// as RFC 6455 allows.
client_input::reaction client_input::unwrap(std::span<std::byte>& bytes,
                                            std::int64_t now_ms) {
  using event = websocket::reader::event;
  using websocket::opcode;
  reaction res;
  auto last = event::more;
  std::size_t written = 0;
  std::size_t pings = 0;
  for (auto rest = bytes; !rest.empty() && !res.closes;) {
    auto x = websocket_->read(rest, bytes.data() + written);
    rest = rest.subspan(x.taken);
    written += x.written;
    last = x.what;
    res.closes = last == event::close || last == event::broken;
    if (last != event::ping)
      continue;
    res.reply.clear();
    websocket::append_control(opcode::pong, websocket_->control(), res.reply);
    ++pings;
  }
  if (last == event::close) {
    websocket::append_control(opcode::close, websocket_->control(), res.reply);
  } else if (last == event::broken || is_idle_flood(pings, now_ms)) {
    websocket::append_close(websocket::close_protocol_error, res.reply);
    res.violation
      = last == event::broken ? "invalid WebSocket frame" : idle_flood;
    res.closes = true;
  }
  bytes = bytes.first(written);
  return res;
}

client_input::parsed_connect
client_input::parse_connect(bool may_be_json,
                            wire::jsonrpc::v3::offer offered) {
  parsed_connect res;
  auto json = may_be_json ? wire::jsonrpc::speaks_json(inbox_.waiting())
                          : std::optional{false};
  if (!json) {
    res.violation
      = size() > blanks_max ? "the first frame is not a valid CONNECT" : "";
  } else if (*json) {
    if (!json_)
      json_ = std::make_unique<json_inbox>();
    res = {json_->cut_connect(inbox_.waiting(), offered), true, {}};
    inbox_.drop(res.taken);
    if (res.verdict != errc::none)
      res.violation = "the first JSON-RPC text is not a valid connect request";
  } else if (auto x = inbox_.cut_connect(); x.verdict == errc::none) {
    res.connect = x.connect;
    res.bytes = std::move(x.bytes);
  } else {
    res.violation = violation_at_start(
      inbox_.waiting(), "the first frame is not a valid CONNECT");
  }
  if (!res.connect && res.violation.empty() && size() > connect_bytes_max)
    res.violation = "CONNECT too large";
  return res;
}

client_input::batch client_input::parse(std::uint8_t version,
                                        std::size_t sends_max,
                                        std::size_t others_max,
                                        std::int64_t now_ms) {
  batch res;
  if (json_) {
    res = {json_->cut(inbox_.waiting(), sends_max, others_max), {}};
    inbox_.drop(res.taken);
    auto sense = !res.cut.events.empty() || !res.cut.acks.empty();
    refused_in_a_row_ = sense ? 0 : refused_in_a_row_ + res.refused.size();
    if (refused_in_a_row_ > refused_in_a_row_max)
      res.cut.verdict = errc::malformed;
  } else {
    res.cut = inbox_.cut(version, sends_max);
  }
  auto& verdict = res.cut.verdict;
  if (verdict == errc::none && is_idle_flood(res.cut.idle, now_ms)) {
    verdict = errc::malformed;
    res.violation = idle_flood;
  } else if (verdict != errc::none && verdict != errc::stopping) {
    res.violation = "invalid frame";
  }
  return res;
}

bool client_input::is_backlog(std::uint8_t version) const {
  return long_read_ && (json_ || !inbox_.holds_one(version));
}

/// Counts `n` frames that request no work, such as PINGs. Returns true if their
/// number in this second exceeds `rate_limits::idle_frames`.
bool client_input::is_idle_flood(std::size_t n, std::int64_t now_ms) {
  static_assert(rate_limits::idle_frames.period == rate_limits::second);
  return n > 0 && idle_frames_.add(n, now_ms) > rate_limits::idle_frames.amount;
}

} // namespace jindou::actors
