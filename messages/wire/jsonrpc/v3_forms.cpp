#include "messages/wire/jsonrpc/v3_forms.hpp"

#include "messages/system/numbers.hpp"
#include "messages/wire/json/json_reader.hpp"
#include "messages/wire/json/json_text.hpp"
#include "messages/wire/jsonrpc/jsonrpc_members.hpp"
#include "messages/wire/reason.hpp"

#include <array>
#include <string>
#include <utility>
#include <variant>

namespace jindou::wire::jsonrpc::v3 {

namespace {

// -- payloads -----------------------------------------------------------------

/// Stops at a part that the parser of some SDK rejects.
class portable_json final : public json_listener {
public:
  bool number(std::string_view digits) override {
    return parse_number<double>(digits).has_value();
  }

  bool begin_object() override {
    return ++depth_ <= object_depth_max;
  }

  bool begin_array() override {
    return begin_object();
  }

  bool end() override {
    --depth_;
    return true;
  }

private:
  std::size_t depth_ = 0;
};

bool is_portable_object(std::string_view payload) {
  const auto first = payload.find_first_not_of(json_blanks);
  portable_json check;
  return first < payload.size() && payload[first] == '{'
         && is_one_json_value(payload, check) && is_valid_utf8(payload);
}

/// Returns the number of the escape `\uXXXX` with which `text` begins, or 0.
unsigned escaped_code(std::string_view text) {
  return text.starts_with("\\u")
           ? parse_number<unsigned>(text.substr(2, 4), 16).value_or(0)
           : 0;
}

/// Replaces each escape of half a surrogate pair, which JavaScript writes for a
/// text that was cut inside an emoji. Strict parsers reject it.
/// Shape: `json` is valid, so each backslash outside an escape begins one.
std::string without_lone_surrogates(std::string_view json) {
  constexpr std::string_view replacement = "\\ufffd";
  constexpr unsigned half_mask = 0xfc00;
  constexpr unsigned first_half = 0xd800;
  constexpr unsigned second_half = 0xdc00;
  const auto half_at = [json](std::size_t at) {
    return escaped_code(json.substr(at)) & half_mask;
  };
  std::string res{json};
  for (auto at = json.find('\\'); at < json.size();
       at = json.find('\\', at + 2)) {
    const auto half = half_at(at);
    if (half == first_half && half_at(at + replacement.size()) == second_half)
      at += replacement.size();
    else if (half == first_half || half == second_half)
      res.replace(at, replacement.size(), replacement);
  }
  return res;
}

void add_payload(json_writer& w, std::string_view payload) {
  if (!is_portable_object(payload))
    w.base64("payload", payload);
  else if (payload.contains("\\u"))
    w.json("payload", without_lone_surrogates(payload));
  else
    w.json("payload", payload);
}

// -- rejections ---------------------------------------------------------------

/// The names of the reasons, by number. A veto can choose any of them.
constexpr auto reason_names = std::to_array<std::string_view>({
  "Unknown",
  "Success",
  "AuthFail",
  "SubscriberNotExist",
  "InBlacklist",
  "ChannelNotExist",
  "UserNotOnNode",
  "SenderOffline",
  "MsgKeyError",
  "PayloadDecodeError",
  "ForwardSendPacketError",
  "NotAllowSend",
  "ConnectKick",
  "NotInWhitelist",
  "QueryTokenError",
  "SystemError",
  "ChannelIDError",
  "NodeMatchError",
  "NodeNotMatch",
  "Ban",
  "NotSupportHeader",
  "ClientKeyIsEmpty",
  "RateLimit",
  "NotSupportChannelType",
  "Disband",
  "SendBan",
});

std::string name_of_reason(std::uint8_t x) {
  return x < reason_names.size() ? "Reason" + std::string{reason_names.at(x)}
                                 : "UNKNOWN[" + std::to_string(x) + "]";
}

void add_error(json_writer& w, std::uint8_t why, std::uint32_t retry_after_ms) {
  w.open("error");
  w.number("code", why).text("message", name_of_reason(why));
  if (retry_after_ms != 0) {
    w.open("data");
    w.number("retryAfterMs", retry_after_ms).close();
  }
  w.close();
}

bool is_accepted(const auto& f) {
  return f.reason == std::to_underlying(reason::success);
}

// -- frames -------------------------------------------------------------------

// Each of these adds the members that follow the id.

void add_body(json_writer& w, const connack_frame& f) {
  if (!is_accepted(f))
    return add_error(w, f.reason, 0);
  w.open("result");
  w.number("serverVersion", f.server_version)
    .number("server_version", f.server_version)
    .text("serverKey", f.server_key)
    .text("server_key", f.server_key)
    .text("salt", f.salt)
    .number("timeDiff", f.time_diff)
    .number("time_diff", f.time_diff)
    .number("reasonCode", f.reason)
    .number("reason_code", f.reason)
    .number("nodeId", f.node_id)
    .number("node_id", f.node_id)
    .close();
}

void add_body(json_writer& w, const sendack_frame& f) {
  if (!is_accepted(f))
    return add_error(w, f.reason, f.retry_after_ms);
  w.open("result");
  add_members(w, f);
  w.number_text("message_id", f.message_id)
    .number("message_seq", f.message_seq)
    .number("reason_code", f.reason)
    .close();
}

/// Shape: `f` is a rejection.
void add_body(json_writer& w, const suback_frame& f) {
  add_error(w, f.reason, f.retry_after_ms);
}

void add_body(json_writer& w, const pong_frame& /*f*/) {
  w.json("result", "null");
}

void add_body(json_writer& w, const recv_frame& f) {
  w.text("method", "recv").open("params");
  add_members_before_payload(w, f);
  add_payload(w, f.payload);
  w.close();
}

} // namespace

bool is_address(std::string_view target) {
  const auto path = target.substr(0, target.find('?'));
  return path.ends_with("/v3") || path.ends_with("/v3/");
}

forms forms_for(offer x, const request& login) {
  // `@jindou/client` has logged in like this since its first release. The SDKs
  // of WuKongIM make a new id for each request.
  const auto is_own = login.id == R"("connect")" && !login.has_version;
  return x == offer::all || (x == offer::by_default && !is_own) ? forms::v3
                                                                : forms::v2;
}

errc encode(const frame& f, std::string_view id, byte_vector& out) {
  const auto* sub = std::get_if<suback_frame>(&f);
  if (sub != nullptr && is_accepted(*sub))
    return jsonrpc::encode(f, id, out);
  return std::visit(
    [&](const auto& x) {
      if constexpr (requires(json_writer w) { add_body(w, x); }) {
        auto w = begin_text(type_of(f) == frame_type::recv ? "" : id, out);
        add_body(w, x);
        w.close();
        return errc::none;
      } else {
        return jsonrpc::encode(f, id, out);
      }
    },
    f);
}

} // namespace jindou::wire::jsonrpc::v3
