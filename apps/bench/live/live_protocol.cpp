#include "apps/bench/live/live_protocol.hpp"

#include "apps/bench/network/web_format.hpp"

#include <spdlog/fmt/fmt.h>

namespace jindou::bench {

std::string live_protocol::login(std::string_view uid,
                                 std::string_view token) const {
  if (is_centrifugo)
    return fmt::format(R"({{"id":1,"connect":{{"token":"{}"}}}})", token);
  wire::connect_frame f;
  f.device_id = "bench";
  f.uid = uid;
  f.token = token;
  return json_rpc_text(f);
}

/// As `@jindou/client` does, a viewer also asks for edits and totals.
std::string live_protocol::subscribe() const {
  if (is_centrifugo)
    return fmt::format(R"({{"id":2,"subscribe":{{"channel":"{}"}}}})", chat);
  return fmt::format(
    R"({{"method":"event","params":{{"type":"message_updates.enable",)"
    R"("data":"{{\"enabled\":true}}"}}}})"
    "\n"
    R"({{"id":"2","method":"subscribe","params":{{"subNo":"1",)"
    R"("channelId":"{}","channelType":{}}}}})",
    chat, channel_type);
}

std::string live_protocol::message(std::size_t number) const {
  const auto mark = fmt::format("{}{}", number_mark, number);
  auto payload = fmt::format(R"({{"type":1,"content":"{} )", mark);
  payload.resize(payload_bytes - 2, 'x');
  payload += R"("})";
  if (is_centrifugo)
    return fmt::format(R"({{"id":{},"publish":{{"channel":"{}","data":{}}}}})",
                       number + 3, chat, payload);
  wire::send_frame f;
  f.client_seq = static_cast<std::uint32_t>(number + 3);
  f.channel_id = chat;
  f.channel_type = static_cast<std::uint8_t>(channel_type);
  const auto as_long_as_a_uuid = fmt::format("{:x<36}", mark);
  f.client_msg_no = as_long_as_a_uuid;
  f.payload = payload;
  return json_rpc_text(f);
}

bool live_protocol::accepts(std::string_view text) const {
  return is_centrifugo ? json_member(text, R"("error":)").empty()
                       : json_member(text, R"("reasonCode":)") == "1";
}

bool live_protocol::is_response(std::string_view text) const {
  return text.starts_with(is_centrifugo ? R"({"id":)"
                                        : R"({"jsonrpc":"2.0","id":)");
}

} // namespace jindou::bench
