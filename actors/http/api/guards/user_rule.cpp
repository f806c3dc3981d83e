#include "actors/http/api/guards/user_rule.hpp"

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

void check_user_fields(json_fields& x, const user_rule& rule,
                       std::string_view uid) {
  for (const auto& [name, size] : x.members()) {
    const auto field = std::ranges::find(rule.fields, name, &user_field::name);
    if (!x.good())
      return;
    if (field == rule.fields.end()) {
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
                                            policy::action what) {
  if (what == policy::action::own_data || what == policy::action::create_group)
    return std::nullopt;
  if (what == policy::action::search) {
    auto named = read_channel(x);
    if (named.id.empty() || named.type == 0)
      return std::nullopt;
  }
  auto named = read_removable_channel(x);
  x.refuse_if(named.type == 0, "channel_type must not be 0");
  return named;
}

} // namespace

result<checked_body, api_error> check_user_body(const user_rule& rule,
                                                std::string_view uid,
                                                std::string_view body) {
  const auto begin = body.find_first_not_of(json_white_space);
  body = begin == std::string_view::npos ? "{}" : body.substr(begin);
  if (!body.starts_with('{'))
    return invalid_request("the body must be a JSON object");
  json_fields fields{body, json_fields::on_conflict::reject, client_values_max};
  check_user_fields(fields, rule, uid);
  auto channel = channel_to_check(fields, rule.action);
  if (!fields.good())
    return fields.error();
  if (channel) {
    if (is_command_channel(channel->id)
        || (channel->type == channel_type::person
            && channel->id.find('@') != std::string::npos))
      return not_accessible();
    channel = stored_channel(*std::move(channel), uid, channel_use::read);
  }
  if (rule.action == policy::action::own_chat_data
      || rule.action == policy::action::join)
    channel.reset();
  fields.act_for(std::string{uid});
  return checked_body{std::move(fields), std::move(channel)};
}

} // namespace jindou::actors::http
