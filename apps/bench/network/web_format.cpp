#include "apps/bench/network/web_format.hpp"

#include "apps/bench/network/web_frames.hpp"
#include "messages/system/numbers.hpp"
#include "messages/wire/base64.hpp"

#include <spdlog/fmt/fmt.h>

#include <utility>
#include <variant>

namespace jindou::bench {

namespace {

template <class Number>
void read_member(std::string_view text, std::string_view name, Number& to) {
  to = leading_number<Number>(json_member(text, name)).value_or(0);
}

void take_recv(std::string_view text,
               const std::function<void(const wire::frame&)>& take) {
  wire::recv_frame f;
  f.flags.no_persist = json_member(text, R"("noPersist":)") == "true";
  read_member(text, R"("messageId":)", f.message_id);
  read_member(text, R"("messageSeq":)", f.message_seq);
  read_member(text, R"("channelType":)", f.channel_type);
  f.client_msg_no = json_member(text, R"("clientMsgNo":)");
  f.channel_id = json_member(text, R"("channelId":)");
  f.from_uid = json_member(text, R"("fromUid":)");
  const auto payload
    = wire::base64_decode(json_member(text, R"("payload":)")).value_or("");
  f.payload = payload;
  take(f);
}

/// An error has no reason code, so it is read as reason 0.
void take_text(std::string_view text,
               const std::function<void(const wire::frame&)>& take) {
  if (json_member(text, R"("method":)") == "recv")
    return take_recv(text, take);
  const auto id = json_member(text, R"("id":)");
  if (id == "connect") {
    wire::connack_frame f;
    read_member(text, R"("reasonCode":)", f.reason);
    take(f);
  } else if (!id.empty() && id != "ping") {
    wire::sendack_frame f;
    read_member(text, R"("id":)", f.client_seq);
    read_member(text, R"("messageSeq":)", f.message_seq);
    read_member(text, R"("reasonCode":)", f.reason);
    take(f);
  }
}

} // namespace

std::string json_rpc_text(const wire::frame& f) {
  if (const auto* x = std::get_if<wire::recvack_frame>(&f))
    return fmt::format(
      R"({{"method":"recvack","params":{{"header":{{"noPersist":false,)"
      R"("redDot":true,"syncOnce":false}},"messageId":"{}",)"
      R"("messageSeq":{}}}}})",
      x->message_id, x->message_seq);
  if (const auto* x = std::get_if<wire::send_frame>(&f))
    return fmt::format(
      R"({{"id":"{}","method":"send","params":{{"header":{{"noPersist":{},)"
      R"("redDot":{}}},"channelId":"{}","channelType":{},"clientMsgNo":"{}",)"
      R"("payload":"{}"}}}})",
      x->client_seq, x->flags.no_persist, x->flags.red_dot, x->channel_id,
      x->channel_type, x->client_msg_no,
      wire::base64_encode(as_bytes(x->payload)));
  if (const auto* x = std::get_if<wire::connect_frame>(&f))
    return fmt::format(
      R"({{"id":"connect","method":"connect","params":{{"uid":"{}",)"
      R"("token":"{}","deviceFlag":1,"deviceId":"{}"}}}})",
      x->uid, x->token, x->device_id);
  return R"({"id":"ping","method":"ping"})";
}

std::string_view json_member(std::string_view text, std::string_view name) {
  const auto at = text.find(name);
  if (at == std::string_view::npos)
    return {};
  text.remove_prefix(at + name.size());
  if (text.starts_with('"'))
    return text.substr(1, text.find('"', 1) - 1);
  return text.substr(0, text.find_first_of(",}"));
}

void web_format::encode(const wire::frame& f, byte_vector& out) {
  const auto* ack = std::get_if<wire::recvack_frame>(&f);
  if (ack != nullptr && ack->flags.no_persist)
    return;
  if (std::holds_alternative<wire::connect_frame>(f))
    append_web_upgrade(out);
  waiting_ += (waiting_.empty() ? "" : "\n") + json_rpc_text(f);
  if (ack == nullptr || ++waiting_acks_ == waiting_acks_max)
    encode_waiting(out);
}

void web_format::encode_waiting(byte_vector& out) {
  if (waiting_.empty())
    return;
  append_web_text(std::exchange(waiting_, {}), out);
  waiting_acks_ = 0;
}

std::size_t
web_format::decode(byte_span input,
                   const std::function<void(const wire::frame&)>& take) {
  auto rest = as_text(input);
  upgraded_ = upgraded_ || take_web_upgrade(rest);
  if (!upgraded_)
    return 0;
  while (const auto text = take_web_frame(rest))
    take_text(*text, take);
  return input.size() - rest.size();
}

} // namespace jindou::bench
