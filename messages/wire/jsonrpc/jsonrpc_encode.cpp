#include "messages/wire/json/json_text.hpp"
#include "messages/wire/jsonrpc/jsonrpc.hpp"
#include "messages/wire/jsonrpc/jsonrpc_fields.hpp"
#include "messages/wire/jsonrpc/jsonrpc_members.hpp"
#include "messages/wire/reason.hpp"

#include <string>

namespace jindou::wire::jsonrpc {

namespace {

// The order of the members is that of the original; members of no value are
// left out where it leaves them out.

void write_header(json_writer& w, header_flags f, bool keeps_unread = false,
                  bool quiet = false) {
  w.open("header");
  if (f.no_persist)
    w.truth("noPersist");
  if (f.red_dot)
    w.truth("redDot");
  if (f.sync_once)
    w.truth("syncOnce");
  if (f.dup)
    w.truth("dup");
  if (keeps_unread)
    w.truth("keepUnread");
  if (quiet)
    w.truth("quiet");
  w.close();
}

void add_header(json_writer& w, header_flags f) {
  if (to_bits(f) != 0)
    write_header(w, f);
}

void add_setting(json_writer& w, std::uint8_t bits) {
  if (bits == 0)
    return;
  w.open("setting");
  if ((bits & setting::receipt) != 0)
    w.truth("receipt");
  if ((bits & setting::signal) != 0)
    w.truth("signal");
  if ((bits & setting::stream) != 0)
    w.truth("stream");
  if ((bits & setting::topic) != 0)
    w.truth("topic");
  w.close();
}

void add_text(json_writer& w, std::string_view name, std::string_view value) {
  if (!value.empty())
    w.text(name, value);
}

void add_id(json_writer& w, std::string_view id) {
  if (id.ends_with(snake_case_mark))
    id.remove_suffix(1);
  if (!id.empty())
    w.json("id", id);
}

void add_number(json_writer& w, std::string_view name,
                std::integral auto value) {
  if (value != 0)
    w.number(name, value);
}

void add_press(json_writer& w, judged_press x) {
  if (x.exists())
    w.text("pressVerdict", name_of_verdict(x.verdict));
  if (x.has_other_text)
    w.truth("pressOtherText");
}

} // namespace

json_writer begin_text(std::string_view id, byte_vector& out) {
  json_writer w{out};
  w.text("jsonrpc", "2.0");
  add_id(w, id);
  return w;
}

void add_members(json_writer& w, const sendack_frame& f) {
  add_header(w, f.flags);
  w.number_text("messageId", f.message_id);
  w.number("messageSeq", f.message_seq);
  w.number("reasonCode", f.reason);
  add_press(w, f.press);
  add_number(w, "retryAfterMs", f.retry_after_ms);
}

void add_members_before_payload(json_writer& w, const recv_frame& f) {
  // Some clients need the header even if it is empty.
  write_header(w, f.flags, f.keeps_unread, f.quiet);
  add_setting(w, f.setting);
  add_text(w, "msgKey", f.msg_key);
  add_number(w, "expire", f.expire);
  add_number(w, "expiresAtMs", f.expires_at_ms);
  w.number_text("messageId", f.message_id);
  w.number("messageSeq", f.message_seq);
  add_text(w, "clientMsgNo", f.client_msg_no);
  add_text(w, "streamNo", f.stream_no);
  add_text(w, "streamId", f.stream_no); // yes: the number of the stream
  add_number(w, "streamFlag", f.stream_flag);
  w.number("timestamp", f.timestamp);
  w.text("channelId", f.channel_id);
  w.number("channelType", f.channel_type);
  add_text(w, "topic", f.topic);
  w.text("fromUid", f.from_uid);
  add_text(w, "fromName", f.from_name);
  add_number(w, "fromRole", f.from_role);
  add_press(w, f.press);
}

namespace {

using jsonrpc::add_members;

void add_members(json_writer& w, const connack_frame& f) {
  add_number(w, "serverVersion", f.server_version);
  add_text(w, "serverKey", f.server_key);
  add_text(w, "salt", f.salt);
  add_number(w, "timeDiff", f.time_diff);
  w.number("reasonCode", f.reason);
  w.number("nodeId", f.node_id);
}

void add_members(json_writer&, const pong_frame&) {
  // nop
}

void add_members(json_writer& w, const recv_frame& f) {
  add_members_before_payload(w, f);
  w.base64("payload", f.payload);
}

void add_members(json_writer& w, const suback_frame& f) {
  w.text("subNo", f.sub_no);
  w.text("channelId", f.channel_id);
  w.number("channelType", f.channel_type);
  w.number("action", f.action);
  w.number("reasonCode", f.reason);
  add_number(w, "retryAfterMs", f.retry_after_ms);
}

void add_members(json_writer& w, const event_frame& f) {
  add_header(w, f.flags);
  w.text("id", f.id);
  w.text("type", f.type);
  w.number("timestamp", f.timestamp);
  w.text("data", f.data);
}

void add_members(json_writer& w, const disconnect_frame& f) {
  w.number("reasonCode", f.reason);
  add_text(w, "reason", f.reason_text);
}

// The EasySDK for Android reads the members of a result only in snake_case.

void add_snake_case_members(json_writer& w, const connack_frame& f) {
  w.number("server_version", f.server_version);
  w.number("time_diff", f.time_diff);
  w.number("reason_code", f.reason);
  w.number("node_id", f.node_id);
}

void add_snake_case_members(json_writer& w, const sendack_frame& f) {
  w.number_text("message_id", f.message_id);
  w.number("message_seq", f.message_seq);
}

void add_snake_case_members(json_writer&, const auto&) {
  // nop
}

errc respond(std::string_view id, const auto& f, byte_vector& out) {
  auto w = begin_text(id, out);
  w.open("result");
  add_members(w, f);
  if (id.ends_with(snake_case_mark))
    add_snake_case_members(w, f);
  w.close();
  w.close();
  return errc::none;
}

errc notify(std::string_view method, const auto& f, byte_vector& out) {
  auto w = begin_text({}, out);
  w.text("method", method);
  w.open("params");
  add_members(w, f);
  w.close();
  w.close();
  return errc::none;
}

/// Picks the form of a frame by its type.
struct form {
  errc operator()(const connack_frame& f) const {
    return respond(id, f, out);
  }

  /// The EasySDK for Android takes every result as a success.
  errc operator()(const sendack_frame& f) const {
    if (!id.ends_with(snake_case_mark)
        || f.reason == static_cast<std::uint8_t>(reason::success))
      return respond(id, f, out);
    encode_error({std::string{id},
                  "send rejected: reasonCode " + std::to_string(f.reason),
                  f.reason},
                 out);
    return errc::none;
  }

  errc operator()(const suback_frame& f) const {
    return respond(id, f, out);
  }

  errc operator()(const pong_frame& f) const {
    return respond(id, f, out);
  }

  errc operator()(const recv_frame& f) const {
    return notify("recv", f, out);
  }

  errc operator()(const event_frame& f) const {
    return notify("event", f, out);
  }

  errc operator()(const disconnect_frame& f) const {
    return notify("disconnect", f, out);
  }

  errc operator()(const auto&) const { // what a server does not send
    return errc::unsupported;
  }

  std::string_view id;
  byte_vector& out;
};

} // namespace

errc encode(const frame& f, std::string_view id, byte_vector& out) {
  return std::visit(form{id, out}, f);
}

void encode_error(const refusal& why, byte_vector& out) {
  auto w = begin_text(why.id, out);
  w.open("error");
  w.number("code", why.code);
  w.text("message", why.message);
  w.close();
  w.close();
}

} // namespace jindou::wire::jsonrpc
