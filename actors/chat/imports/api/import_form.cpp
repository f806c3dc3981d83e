#include "actors/chat/imports/api/import_form.hpp"

#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/basics/channel_id.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::http {

namespace {

std::string quoted_in_error(std::string_view x) {
  constexpr std::size_t shown_bytes_max = 64;
  return json_text(x.substr(0, shown_bytes_max));
}

} // namespace

channel_key import_form::stored(channel_key x) const {
  return from_v2_ ? x : in_stored_order(std::move(x));
}

channel_key import_form::read_chat(json_fields& x) const {
  auto res = stored(read_stored_channel(x));
  if (from_v2_)
    return res;
  x.refuse_if(res.type == 0, "channel_type must not be 0");
  if (res.type != channel_type::person)
    return res;
  if (const auto ends = split_channel_id(without_command_suffix(res.id))) {
    need_user(x, "channel_id", ends->first);
    need_user(x, "channel_id", ends->second);
  } else {
    x.refuse_if(true, "channel_id " + quoted_in_error(res.id)
                        + " must name both users of the chat, as in ann@ben");
  }
  return res;
}

void import_form::need_user(json_fields& x, std::string_view name,
                            std::string_view uid) const {
  if (!from_v2_ && !is_login_uid(uid))
    x.refuse_if(true, "field " + std::string{name} + ": " + quoted_in_error(uid)
                        + " cannot log in: " + std::string{uid_rule_text});
}

void import_form::need_only(json_fields& x,
                            std::span<const std::string_view> known) const {
  if (from_v2_)
    return;
  for (const auto name : x.filled_names())
    if (std::ranges::find(known, name) == known.end())
      x.refuse_if(true, "the import cannot keep the field "
                          + quoted_in_error(name) + ", so remove it");
}

} // namespace jindou::actors::http
