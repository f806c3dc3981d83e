#include "actors/chat/users/api/profile_requests.hpp"

#include "actors/chat/groups/api/social_requests.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/groups/social_rules.hpp"
#include "messages/system/numbers.hpp"
#include "messages/text/visible_text.hpp"
#include "messages/wire/json/json_reader.hpp"

#include <utility>

namespace jindou::actors::http {

namespace {

using keyed::profile_row;

/// Stops at JSON that common parsers reject. /channel/get embeds `extra`, so
/// one user could otherwise make that response unreadable for all others.
class portable_json_check final : public wire::json_listener {
public:
  bool number(std::string_view digits) override {
    return parse_number<double>(digits).has_value();
  }

  bool begin_object() override {
    return ++depth_ <= levels_max;
  }

  bool begin_array() override {
    return begin_object();
  }

  bool end() override {
    --depth_;
    return true;
  }

private:
  static constexpr std::size_t levels_max = 32;

  std::size_t depth_ = 0;
};

bool is_portable_json(std::string_view json) {
  portable_json_check check;
  return wire::read_json(json, check).is == wire::json_extent::verdict::good;
}

} // namespace

bool cannot_have_profile(const channel_key& x) {
  return is_command_channel(x.id)
         || (x.type == channel_type::person
             && x.id.find('@') != std::string::npos);
}

command::profile_change read_profile(json_fields& x) {
  command::profile_change res;
  res.name = x.optional_text("name", profile_row::name_bytes_max);
  x.refuse_if(x.is_from_user() && res.name && has_controls(*res.name),
              "field name must not contain control characters");
  // A back end passes on names from its own database, and cannot ask the user.
  if (res.name)
    res.name = without_controls(*res.name);
  res.logo = x.optional_text("logo", profile_row::logo_bytes_max);
  if (auto extra = x.json("extra", profile_row::extra_bytes_max);
      !extra.empty()) {
    x.refuse_if(!extra.starts_with('{'), "field extra must be an object");
    x.refuse_if(!is_portable_json(extra),
                "field extra must have at most 32 levels, and only numbers "
                "that fit into a double");
    res.extra = extra == "{}" ? "" : std::move(extra);
  }
  return res;
}

command::profile_put parse_profile(json_fields& x) {
  command::profile_put res{read_named_channel(x), {}, read_profile(x)};
  x.refuse_if(cannot_have_profile(res.channel),
              "channel_id must name one user or channel, and must not end in "
              "____cmd");
  res.change.hide_presence = read_setting(x, "hide_presence");
  x.refuse_if(res.change.hide_presence
                && res.channel.type != channel_type::person,
              "only the profile of a user has hide_presence");
  return res;
}

} // namespace jindou::actors::http
