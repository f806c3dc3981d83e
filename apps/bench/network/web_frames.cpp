#include "apps/bench/network/web_frames.hpp"

#include "actors/basics/net/websocket/websocket_framing.hpp"

namespace jindou::bench {

namespace {

void append_text(std::string_view x, byte_vector& out) {
  out.insert(out.end(), as_bytes(x).begin(), as_bytes(x).end());
}

} // namespace

void append_web_upgrade(byte_vector& out) {
  append_text("GET /connection/websocket HTTP/1.1\r\nHost: localhost\r\n"
              "Upgrade: websocket\r\nConnection: Upgrade\r\n"
              "Sec-WebSocket-Version: 13\r\n"
              "Sec-WebSocket-Key: MDEyMzQ1Njc4OWFiY2RlZg==\r\n\r\n",
              out);
}

void append_web_text(std::string_view text, byte_vector& out) {
  namespace websocket = actors::websocket;
  const auto head = out.size();
  // A mask of zeros changes no byte, and costs the node as much as any other.
  constexpr std::size_t mask_bytes = 4;
  out.resize(head + websocket::head_size(text.size()) + mask_bytes);
  websocket::write_head(websocket::opcode::text, text.size(), &out[head]);
  out[head + 1] |= std::byte{0x80};
  append_text(text, out);
}

bool take_web_upgrade(std::string_view& input) {
  const auto end = input.find("\r\n\r\n");
  if (end == std::string_view::npos)
    return false;
  input.remove_prefix(end + 4);
  return true;
}

std::optional<std::string_view> take_web_frame(std::string_view& input) {
  const auto byte_at = [&input](std::size_t i) -> std::size_t {
    return i < input.size() ? static_cast<unsigned char>(input[i]) : 0;
  };
  auto size = byte_at(1);
  std::size_t head = 2;
  if (size >= 126) {
    head = size == 126 ? 4 : actors::websocket::head_bytes_max;
    size = 0;
    for (std::size_t i = 2; i < head; ++i)
      size = (size << 8U) | byte_at(i);
  }
  if (input.size() < head || input.size() - head < size)
    return std::nullopt;
  const auto res = input.substr(head, size);
  input.remove_prefix(head + size);
  return res;
}

} // namespace jindou::bench
