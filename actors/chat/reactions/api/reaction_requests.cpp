#include "actors/chat/reactions/api/reaction_requests.hpp"

#include "actors/http/api/request_fields.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/reactions/emoji.hpp"
#include "messages/chat/reactions/reaction_tables.hpp"
#include "messages/text/visible_text.hpp"

#include <utility>

namespace jindou::actors::http {

namespace {

std::size_t read_feedback_limit(json_fields& x) {
  constexpr auto most = feedback_list_request::limit_max;
  const auto limit = x.number("limit", 0, most);
  return static_cast<std::size_t>(limit == 0 ? most : limit);
}

channel_key read_channel_of_reactions(json_fields& x) {
  auto res = read_channel_of_user(x);
  x.refuse_if(is_command_channel(res.id), "commands have no reactions");
  return res;
}

} // namespace

feedback_target read_feedback_target(json_fields& x) {
  feedback_target res{read_channel_of_reactions(x),
                      static_cast<message_id>(x.id("message_id"))};
  x.refuse_if(res.id == 0, "message_id must not be 0");
  return res;
}

feedback_list_request parse_feedback_list(json_fields& x) {
  return {read_feedback_target(x), x.name("after_uid"), read_feedback_limit(x)};
}

std::optional<std::string> read_emoji(json_fields& x) {
  const auto given = x.optional_text("emoji", longest_emoji_bytes);
  if (!given)
    return std::nullopt;
  auto res = stored_emoji(*given);
  x.refuse_if(res.size() > keyed::reaction_row::emoji_bytes_max,
              "field emoji is too long");
  x.refuse_if(has_controls(res), "emoji must not contain control characters");
  return res;
}

command::reaction_put parse_reaction(json_fields& x) {
  command::reaction_put res;
  const auto member = x.name("member_uid");
  res.uid = member.empty() ? needed_user(x, "login_uid") : member;
  auto target = read_feedback_target(x);
  res.channel = std::move(target.channel);
  res.message_id = target.id;
  const auto emoji = read_emoji(x);
  x.refuse_if(!emoji, "emoji must be given. An empty one removes the reaction");
  res.emoji = emoji.value_or("");
  x.refuse_if(!member.empty() && !res.emoji.empty(),
              "with member_uid, emoji must be empty");
  return res;
}

reaction_sync_request parse_reaction_sync(json_fields& x) {
  reaction_sync_request res{x.user("login_uid"), read_channel_of_reactions(x)};
  res.after = static_cast<std::uint32_t>(
    x.number("seq", 0, keyed::reaction_state_row::number_max));
  res.limit = read_feedback_limit(x);
  return res;
}

} // namespace jindou::actors::http
