#include "messages/policy/rights.hpp"

#include "messages/options.hpp"
#include "messages/policy/send_rights.hpp"

namespace jindou::policy {

namespace {

std::string_view word_for(const ruling& x, bool is_like_send) {
  switch (x.error) {
  case errc::none:
    return "allowed";
  case errc::not_subscribed:
    return "not_member";
  case errc::banned:
  case errc::send_banned:
    if (x.cause == rejection_cause::channel_send_banned)
      return "channel_send_banned";
    return x.cause == rejection_cause::channel_banned ? "channel_banned"
                                                      : "user_banned";
  case errc::disbanded:
    return "disbanded";
  case errc::frozen:
    return "frozen";
  case errc::final_messages:
    return "final_messages";
  case errc::denied:
    return "silenced";
  case errc::not_allowed:
    if (x.cause == rejection_cause::read_only)
      return "read_only";
    return is_like_send ? "not_on_allow_list" : "needs_role";
  case errc::forbidden_mention:
    return "needs_role";
  case errc::vetoed:
    return "back_end_only";
  default:
    return "unsupported";
  }
}

} // namespace

std::string_view verdict_of(action what, const channel_key& chat,
                            std::string_view uid, chat_facts facts,
                            const option_values& options) {
  auto& member = facts.member;
  if (is_managing(what, chat) && chat.type != channel_type::group)
    return "unsupported";
  // The default rules forbid the same, and give the better reason.
  if (is_managing(what, chat) && !member.has_roles())
    member.rules.emplace();
  const auto res = decide(what, chat, uid, facts, options);
  const auto is_allowed = res.why == errc::none;
  if (!is_allowed && member.observer)
    return "observer";
  const auto has_payload = what >= action::send && what <= action::edit;
  if (res.groups_are_off
      || (has_payload
          && !moderation::allows_channel_type(options.moderation, chat.type))
      || (is_allowed && what == action::set_open
          && options.client_api.closed_on))
    return "turned_off";
  if (is_allowed && what == action::add_members
      && member.member_count >= members_max_of(member))
    return "full";
  return word_for(res.why, is_writing(what, chat));
}

} // namespace jindou::policy
