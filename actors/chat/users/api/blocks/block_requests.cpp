#include "actors/chat/users/api/blocks/block_requests.hpp"

#include "actors/chat/groups/api/social_requests.hpp"
#include "actors/http/api/request_fields.hpp"

namespace jindou::actors::http {

namespace {

/// The field has no default, so that no call unblocks by mistake.
bool read_blocked_field(json_fields& x) {
  x.refuse_if(!x.optional_flag("blocked"), "field blocked is needed");
  return x.number("blocked", 0, 1) == 1;
}

} // namespace

command::block_put parse_block(json_fields& x) {
  command::block_put res{parse_uid(x), needed_name(x, "target_uid"),
                         read_blocked_field(x)};
  x.refuse_if(res.blocked && res.target == res.uid,
              "users cannot block themselves");
  return res;
}

group_block_request parse_group_block(json_fields& x) {
  group_block_request res{{parse_uid(x), read_channel(x)},
                          read_blocked_field(x)};
  x.refuse_if(is_blank(res.row.channel.id), "channel_id must not be empty");
  x.refuse_if(res.row.channel.type != channel_type::group,
              "channel_type must be 2");
  return res;
}

own_page_request parse_own_page(json_fields& x) {
  own_page_request res{parse_uid(x), x.name("after")};
  const auto limit = x.number("limit", 0, social_rows_max);
  res.limit = limit == 0 ? social_rows_max : static_cast<std::size_t>(limit);
  return res;
}

privacy_request parse_privacy(json_fields& x) {
  privacy_request res{parse_uid(x)};
  res.hide_read_marks = read_setting(x, "hide_read_marks");
  res.only_contacts_add = read_setting(x, "only_contacts_add");
  return res;
}

} // namespace jindou::actors::http
