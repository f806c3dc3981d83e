#include "actors/chat/conversations/api/settings_requests.hpp"

#include "actors/chat/groups/api/social_requests.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/conversations/settings_tables.hpp"
#include "messages/policy/read_rule.hpp"

#include <utility>

namespace jindou::actors::http {

settings_request parse_settings(json_fields& x) {
  command::settings_put res;
  res.uid = parse_uid(x);
  res.channel
    = stored_channel(read_named_channel(x), res.uid, channel_use::read);
  need_own_chat(x, res.channel);
  x.refuse_if(is_command_channel(res.channel.id),
              "channel_id must not end in ____cmd");
  x.refuse_if(!is_storable(res.channel.id), "field channel_id is too long");
  res.mute = read_setting(x, "mute");
  res.stick = read_setting(x, "stick");
  res.draft = x.optional_text("draft", keyed::settings_row::draft_bytes_max);
  settings_request all{std::move(res), read_setting(x, "archived"),
                       read_setting(x, "marked_unread")};
  if (!x.json("message_seq", SIZE_MAX).empty())
    all.seen = static_cast<message_seq>(x.number("message_seq", 0, UINT32_MAX));
  x.refuse_if(all.seen && all.archived != true,
              "message_seq needs archived with the value 1");
  all.draft_reply_seq
    = static_cast<message_seq>(x.number("draft_reply_seq", 0, UINT32_MAX));
  x.refuse_if(all.draft_reply_seq != 0 && !all.put.draft,
              "draft_reply_seq needs draft");
  return all;
}

} // namespace jindou::actors::http
