#include "actors/http/api/client/client_body.hpp"

#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/basics/channel_id.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::http {

namespace {

constexpr std::string_view json_white_space = " \t\r\n";

/// Each value is an allocation. With the limit of the manager API, one body
/// would delay all clients by 25 ms.
constexpr std::size_t client_values_max = 4'096;

/// The length up to which an error repeats the name of a field.
constexpr std::size_t shown_field_bytes_max = 64;

/// Code that was written for the manager API names the user. That is harmless
/// if it is the caller.
bool names_caller(json_fields& x, std::string_view name, std::string_view uid) {
  return (name == "uid" || name == "login_uid" || name == "from_uid")
         && x.name(name) == uid;
}

void check_client_fields(json_fields& x, const client_call& call,
                         std::string_view uid) {
  for (const auto& [name, size] : x.members()) {
    const auto field
      = std::ranges::find(call.fields, name, &client_field::name);
    if (!x.good())
      return;
    if (field == call.fields.end()) {
      if (!names_caller(x, name, uid))
        x.refuse_if(true, "field "
                            + std::string{name.substr(0, shown_field_bytes_max)}
                            + " is not allowed in this call");
    } else if (field->most != 0 && std::cmp_greater(size, field->most)) {
      x.refuse_if(true, "field " + std::string{name} + " exceeds its limit of "
                          + std::to_string(field->most));
    }
  }
}

/// Returns the channel as the request names it, if it must be checked.
std::optional<channel_key> channel_to_check(json_fields& x,
                                            client_access access) {
  if (access == client_access::own_data)
    return std::nullopt;
  if (access == client_access::optional_channel) {
    auto named = read_channel(x);
    if (named.id.empty() || named.type == 0)
      return std::nullopt;
  }
  auto named = read_stored_channel(x);
  x.refuse_if(named.type == 0, "channel_type must not be 0");
  return named;
}

/// `members` is the text of an object after its opening brace.
std::string with_node_fields(const client_call& call, std::string_view uid,
                             std::string_view members) {
  std::string res = "{";
  if (!call.user_field.empty())
    res.append("\"")
      .append(call.user_field)
      .append("\":")
      .append(json_text(uid));
  if (!call.fixed.empty())
    res.append(res.size() > 1 ? "," : "").append(call.fixed);
  if (res.size() > 1
      && members[members.find_first_not_of(json_white_space)] != '}')
    res += ',';
  return res.append(members);
}

} // namespace

result<checked_body, edit_error> check_client_body(const client_call& call,
                                                   std::string_view uid,
                                                   std::string_view body) {
  const auto begin = body.find_first_not_of(json_white_space);
  body = begin == std::string_view::npos ? "{}" : body.substr(begin);
  if (!body.starts_with('{'))
    return invalid_request("the body must be a JSON object");
  // The handler uses the same parser, so it finds the same channel.
  json_fields fields{body, json_fields::on_conflict::reject, client_values_max};
  check_client_fields(fields, call, uid);
  auto channel = channel_to_check(fields, call.access);
  if (!fields.good())
    return invalid_request(fields.error().text);
  if (channel) {
    if (is_command_channel(channel->id)
        || (channel->type == channel_type::person
            && channel->id.find('@') != std::string::npos))
      return not_accessible();
    channel = stored_channel(*std::move(channel), uid, channel_use::read);
  }
  return checked_body{with_node_fields(call, uid, body.substr(1)),
                      std::move(channel)};
}

} // namespace jindou::actors::http
