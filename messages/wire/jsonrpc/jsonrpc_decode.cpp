#include "messages/system/crypto.hpp"
#include "messages/system/numbers.hpp"
#include "messages/text/hex.hpp"
#include "messages/wire/base64.hpp"
#include "messages/wire/json/json_reader.hpp"
#include "messages/wire/json/json_text.hpp"
#include "messages/wire/jsonrpc/jsonrpc.hpp"
#include "messages/wire/jsonrpc/jsonrpc_fields.hpp"
#include "messages/wire/jsonrpc/jsonrpc_params.hpp"
#include "messages/wire/update_events.hpp"

#include <utility>

namespace jindou::wire::jsonrpc {

namespace {

using kind = json_value::kind;

// -- one function per method --------------------------------------------------

using number_source = std::string (*)();

/// The last version that v2 knows.
constexpr std::uint8_t version_of_v2 = 5;

/// Up to version 1.0.2, the EasySDK for Android wrote 1 as the `device_flag` of
/// an app, which is the flag of the web. So only the forms of v3 read it.
field device_flag_field(const members& m) {
  return m.is_v3 && !m.has(field::device_flag) ? field::v3_device_flag
                                               : field::device_flag;
}

/// True if a payload is JSON itself, or a string that holds JSON. A string such
/// as "1234" is also base64, which wins in the forms of v2.
bool is_plain_payload(const json_value& x, bool is_v3) {
  json_listener ignored;
  return x.is == kind::object
         || (x.is == kind::text && is_one_json_value(x.text, ignored)
             && (is_v3 || !base64_decode(x.text)));
}

outcome connect(members& m, number_source) {
  params_reader p{m, "ConnectParams"};
  connect_frame f;
  f.flags = p.header();
  f.version = p.integer<std::uint8_t>(field::version);
  if (m[field::version].integer.value_or(0) == 0)
    f.version = m.is_v3 ? latest_version : version_of_v2;
  f.device_flag = p.integer<std::uint8_t>(
    device_flag_field(m), "jsonrpc.DeviceFlagEnum", 0, UINT8_MAX);
  f.device_id = p.text(field::device_id);
  f.uid = p.text(field::uid);
  f.token = p.text(field::token);
  f.client_timestamp
    = p.integer<std::int64_t>(field::client_timestamp, "int64");
  f.client_key = p.text(field::client_key);
  return p.finish(f, "connect");
}

outcome send(members& m, number_source fresh) {
  if (m.has(field::agent_routing) && m[field::agent_routing].is != kind::null)
    return std::string{"jsonrpc: agentRouting is not supported"};
  params_reader p{m, "SendParams"};
  send_frame f;
  f.flags = p.header();
  f.flags.keep_unread = p.flag(field::keep_unread);
  f.setting = p.setting();
  f.client_msg_no = p.text(field::client_msg_no);
  f.stream_no = p.text(field::stream_no);
  f.channel_id = p.text(field::channel_id);
  f.channel_type = p.integer<std::uint8_t>(field::channel_type);
  f.expire = p.natural(field::expire);
  f.msg_key = p.text(field::msg_key);
  f.topic = p.text(field::topic);
  if (is_plain_payload(m[field::payload], m.is_v3))
    m.payload = std::move(m[field::payload].text);
  else
    p.bytes(field::payload, m.payload);
  f.payload = m.payload;
  if (f.client_msg_no.empty()) {
    m[field::client_msg_no].text = fresh();
    f.client_msg_no = m[field::client_msg_no].text;
  }
  return p.finish(f, "send");
}

outcome ping(members& m, number_source) {
  if (!m.has(field::params))
    return frame{ping_frame{}};
  return params_reader{m, "PingParams"}.finish(ping_frame{}, "ping");
}

outcome disconnect(members& m, number_source) {
  params_reader p{m, "DisconnectParams"};
  disconnect_frame f;
  f.reason
    = p.integer<std::uint8_t>(field::reason_code, "jsonrpc.ReasonCodeEnum");
  f.reason_text = p.text(field::reason);
  return p.finish(f, "disconnect");
}

outcome recvack(members& m, number_source) {
  params_reader p{m, "RecvAckParams"};
  recvack_frame f;
  f.flags = p.header();
  f.message_id = parse_number<decltype(f.message_id)>(p.text(field::message_id))
                   .value_or(0);
  f.message_seq = p.natural(field::message_seq);
  return p.finish(f, "recvack");
}

outcome not_for_servers(std::string_view type) {
  return joined({"unknown packet type: jsonrpc.", type});
}

/// The original refuses both; here they are the SUB frame.
sub_frame subscription(params_reader& p) {
  sub_frame f;
  f.sub_no = p.text(field::sub_no);
  f.channel_id = p.text(field::channel_id);
  f.channel_type = p.integer<std::uint8_t>(field::channel_type);
  return f;
}

outcome subscribe(members& m, number_source) {
  params_reader p{m, "SubscribeParams"};
  auto f = subscription(p);
  f.param = p.text(field::param);
  return p.finish(f, "subscribe");
}

outcome unsubscribe(members& m, number_source) {
  params_reader p{m, "UnsubscribeParams"};
  auto f = subscription(p);
  f.action = sub_action::unsubscribe;
  return p.finish(f, "unsubscribe");
}

outcome recv_notified(members&, number_source) {
  return not_for_servers("RecvNotification");
}

outcome event_notified(members& m, number_source) {
  event_frame f;
  f.type = m[field::type].text;
  f.data = m[field::data].text;
  if (f.type != update_events::enable)
    return not_for_servers("EventNotification");
  if (!update_events::opt_in_of(f))
    return joined({"jsonrpc: data of ", f.type,
                   " must be a string that holds a JSON object with the "
                   "boolean member enabled"});
  return frame{f};
}

outcome disconnect_notified(members& m, number_source fresh) {
  auto read = disconnect(m, fresh);
  return read ? not_for_servers("DisconnectNotification") : read;
}

struct known_method {
  std::string_view name;
  outcome (*decode)(members&, number_source);
};

constexpr known_method requests[] = {
  {"connect", connect},     {"send", send},
  {"ping", ping},           {"disconnect", disconnect},
  {"subscribe", subscribe}, {"unsubscribe", unsubscribe},
};

constexpr known_method notifications[] = {
  {"recvack", recvack},
  {"recv", recv_notified},
  {"event", event_notified},
  {"disconnect", disconnect_notified},
};

// -- the envelope -------------------------------------------------------------

std::string wrong_text(std::string_view name, kind is) {
  return joined({bad_field, name, ": json: cannot unmarshal ", kind_name(is),
                 " into Go value of type string"});
}

/// "" or what is wrong with the version.
std::string check_version(const members& m) {
  auto& v = m[field::jsonrpc];
  if (v.is == kind::absent || (v.is == kind::text && v.text == "2.0"))
    return {};
  if (v.is != kind::text && v.is != kind::null)
    return wrong_text("jsonrpc field", v.is);
  return joined({"jsonrpc: invalid version: expected '2.0', got '",
                 std::string_view{v.text}.substr(0, 32), "'"});
}

outcome decode_response(const members& m) {
  if (m.has(field::result) == m.has(field::error))
    return std::string{"jsonrpc: invalid response format (missing id, "
                       "result/error mismatch)"};
  return not_for_servers("GenericResponse");
}

outcome decode_request(members& m, number_source fresh) {
  const auto& id = m[field::id];
  std::string_view method = m[field::method].text;
  if (id.is == kind::null)
    return std::string{"jsonrpc: invalid request format (missing id or "
                       "method)"};
  if (id.is != kind::text && id.is != kind::number)
    return wrong_text("request ID", id.is);
  for (auto& known : requests)
    if (known.name == method)
      return m.has(field::params) || method == "ping"
               ? known.decode(m, fresh)
               : joined({"jsonrpc: missing params field: method ", method});
  return joined({"jsonrpc: unknown method: ", method.substr(0, 64)});
}

outcome decode_notification(members& m, number_source fresh) {
  std::string_view method = m[field::method].text;
  for (auto& known : notifications)
    if (known.name == method)
      return m.has(field::params)
               ? known.decode(m, fresh)
               : joined({"jsonrpc: missing params field: method ", method});
  return joined({"jsonrpc decode: unknown notification method '",
                 method.substr(0, 64), "'"});
}

outcome decode_members(members& m, number_source fresh) {
  const auto& method = m[field::method];
  if (m.has(field::method) && method.is != kind::text
      && method.is != kind::null)
    return wrong_text("method", method.is);
  if (auto wrong = check_version(m); !wrong.empty())
    return wrong;
  if (!method.text.empty())
    return m.has(field::id) ? decode_request(m, fresh)
                            : decode_notification(m, fresh);
  if (m.has(field::id) && (m.has(field::result) || m.has(field::error)))
    return decode_response(m);
  return std::string{"jsonrpc decode: unable to determine message type "
                     "(invalid field combination)"};
}

/// The id as JSON, so that a number is answered with the same number; "" if
/// there is none that can be answered.
std::string written(const json_value& id) {
  return id.is == kind::text ? json_string(id.text) : id.text;
}

} // namespace

std::string random_number() {
  unsigned char bytes[16];
  fill_with_random(std::as_writable_bytes(std::span{bytes}));
  bytes[6] = static_cast<unsigned char>((bytes[6] & 0x0f) | 0x40); // UUID 4
  bytes[8] = static_cast<unsigned char>((bytes[8] & 0x3f) | 0x80);
  return hex_of(std::as_bytes(std::span{bytes}));
}

result<request, refusal> decode(std::string_view text, number_source fresh,
                                forms spoken) {
  if (text.size() > text_bytes_max)
    return refusal{{}, "jsonrpc: text too long"};
  auto m = std::make_shared<members>();
  m->is_v3 = spoken == forms::v3;
  if (auto wrong = m->read(text))
    return refusal{{}, *wrong};
  auto& id = (*m)[field::id];
  if (id.text.size() > id_bytes_max)
    return refusal{{}, "jsonrpc: the id is too long"};
  auto read = decode_members(*m, fresh);
  if (!read)
    return refusal{written(id), read.error()};
  request res{*read, written(id), m, m->has(field::jsonrpc)};
  if (m->snake_case && !res.id.empty())
    res.id += snake_case_mark;
  return res;
}

} // namespace jindou::wire::jsonrpc
