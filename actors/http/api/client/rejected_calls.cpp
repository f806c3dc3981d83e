#include "actors/http/api/client/rejected_calls.hpp"

#include "actors/http/api/client/client_credentials.hpp"
#include "actors/http/api/json/json_body.hpp"
#include "actors/sessions/jwt/claims.hpp"
#include "actors/sessions/jwt/token.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/policy/read_rule.hpp"

#include <cstdint>
#include <string>

namespace jindou::actors::http {

namespace {

/// Returns the uid that a request names, which is not verified.
std::string claimed_uid(http_context call, const client_credentials& x) {
  if (!x.uid.empty() || !call.options.jwt)
    return x.uid;
  const auto parts = jwt::parse_token(x.token);
  const auto claims = parts ? parse_object(parts->payload) : std::nullopt;
  return claims ? jwt::uid_in(*claims, call.options.config->jwt).value_or("")
                : "";
}

/// The limit of the client API for the values of a body.
constexpr std::size_t recorded_values_max = 4'096;

/// Returns the path of a call and its error text. The text may quote only the
/// name of a field, because an erasure would not find any other uid in it. The
/// text for a wrong token can quote the token, and its cause says enough.
std::string label_of_call(const route* row, const login_facts& login,
                          const api_error& x) {
  if (row == nullptr)
    return {};
  std::string res{row->user_path};
  if (x.status != 401 && login.failure.empty())
    res.append(": ").append(x.summary.empty() ? x.text : x.summary);
  return res;
}

/// Returns the channel as the body names it, or an empty key. It leaves out an
/// id with several other users, because an erasure looks for only one.
channel_key channel_of_call(std::string_view body, std::string_view uid) {
  json_fields x{body, json_fields::on_conflict::reject, recorded_values_max};
  channel_key res;
  res.id = x.name("channel_id");
  res.type = static_cast<std::uint8_t>(x.number("channel_type", 0, UINT8_MAX));
  if (!x.good() || res.type == 0)
    return {};
  const auto ends = split_channel_id(without_command_suffix(res.id));
  const auto is_plain = ends ? ends->first == uid || ends->second == uid
                             : res.id.find('@') == std::string::npos;
  return is_plain || !has_two_ends(res) ? res : channel_key{};
}

} // namespace

void record_rejected_call(http_context call, const route* row,
                          const login_facts& login, const api_error& why) {
  auto& to = *call.options.user_events;
  if (!to.is_on())
    return;
  history_event x;
  x.kind = history_kind::call_rejected;
  x.cause = login.failure.empty() ? why.cause_or_code() : login.failure;
  x.seq = why.word_line;
  x.code = static_cast<std::uint16_t>(why.status);
  x.address = call.request.client.address;
  const auto label = label_of_call(row, login, why);
  x.label = label;
  const auto given = read_credentials(call.request.client);
  x.device_flag = given ? given->device_flag : std::nullopt;
  if (!login.uid.empty()) {
    // A call beyond the user's budget must not cost the parsing of its body.
    const auto channel = why.status == 429 && why.wait_ms > 0
                           ? channel_key{}
                           : channel_of_call(call.request.body, login.uid);
    x.uid = login.uid;
    x.target = channel.id;
    x.channel_type = channel.type;
    return to.record(x);
  }
  const auto uid = given ? claimed_uid(call, *given)
                         : percent_decoded(call.request.client.uid);
  x.uid = uid;
  to.record(x, login.names_stored_user ? uid_proof::stored : uid_proof::none);
}

} // namespace jindou::actors::http
