#include "actors/http/api/reactions/reaction_requests.hpp"

#include "actors/http/api/request_fields.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/visible_text.hpp"
#include "messages/reactions/emoji.hpp"
#include "messages/tables/reaction_tables.hpp"

namespace jindou::actors::http {

namespace {

constexpr std::int64_t reactions_per_page_max = 100;

channel_key read_channel_of_reactions(json_fields& x) {
  auto res = read_channel_of_user(x);
  x.refuse_if(is_command_channel(res.id), "commands have no reactions");
  return res;
}

} // namespace

command::reaction_put parse_reaction(json_fields& x) {
  command::reaction_put res;
  const auto member = x.name("member_uid");
  res.uid = member.empty() ? needed_user(x, "login_uid") : member;
  res.channel = read_channel_of_reactions(x);
  res.message_id = static_cast<message_id>(x.id("message_id"));
  x.refuse_if(res.message_id == 0, "message_id must not be 0");
  const auto emoji = x.optional_text("emoji", longest_emoji_bytes);
  x.refuse_if(!emoji, "emoji must be given. An empty one removes the reaction");
  res.emoji = stored_emoji(emoji.value_or(""));
  x.refuse_if(res.emoji.size() > keyed::reaction_row::emoji_bytes_max,
              "field emoji is too long");
  x.refuse_if(has_controls(res.emoji),
              "emoji must not contain control characters");
  x.refuse_if(!member.empty() && !res.emoji.empty(),
              "with member_uid, emoji must be empty");
  return res;
}

reaction_sync_request parse_reaction_sync(json_fields& x) {
  reaction_sync_request res{x.user("login_uid"), read_channel_of_reactions(x)};
  res.after = static_cast<std::uint32_t>(
    x.number("seq", 0, keyed::reaction_state_row::number_max));
  const auto limit = x.number("limit", 0, reactions_per_page_max);
  res.limit
    = static_cast<std::size_t>(limit == 0 ? reactions_per_page_max : limit);
  return res;
}

} // namespace jindou::actors::http
