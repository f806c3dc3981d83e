#include "messages/users/chat_rights.hpp"

#include "messages/moderation/send_rules.hpp"
#include "messages/options.hpp"

namespace jindou {

namespace {

constexpr std::string_view right_granted = "allowed";
constexpr std::string_view right_turned_off = "turned_off";

/// Names a result of the rules in `social_rules.hpp`.
std::string_view verdict_of_rule(errc e) {
  switch (e) {
  case errc::none:
    return right_granted;
  case errc::not_subscribed:
    return "not_member";
  case errc::banned:
    return "channel_banned";
  case errc::disbanded:
    return "disbanded";
  case errc::frozen:
    return "frozen";
  case errc::denied:
    return "silenced";
  case errc::not_allowed:
  case errc::forbidden_mention:
    return "needs_role";
  case errc::vetoed:
    return "back_end_only";
  default:
    return "unsupported";
  }
}

bool is_ban_of_sender(const ruling& x) {
  return x == errc::send_banned
         || (x == errc::banned && x.cause != rejection_cause::channel_banned);
}

std::string_view verdict_of_send(const ruling& x) {
  if (is_ban_of_sender(x))
    return "user_banned";
  if (x != errc::not_allowed)
    return verdict_of_rule(x.error);
  return x.cause == rejection_cause::read_only ? "read_only"
                                               : "not_on_allow_list";
}

/// Returns `first`, unless that allows the action.
std::string_view first_objection(std::string_view first,
                                 std::string_view second) {
  return first == right_granted ? second : first;
}

/// Asks the rules of a group in the order of `need_group_rights`.
class group_verdicts {
public:
  group_verdicts(const right_facts& x, bool groups_on)
      : facts_(x.member),
        is_group_(x.channel.type == channel_type::group),
        is_off_(is_turned_off(x.member, groups_on)),
        is_banned_(is_ban_of_sender(x.writing)) {
    // The default rules forbid the same, and give the better reason.
    if (is_group_ && !facts_.has_roles())
      facts_.rules.emplace();
  }

  /// Only the rule itself decides.
  std::string_view plain(errc (*rule)(const member_facts&)) const {
    return verdict_of_rule(is_group_ ? rule(facts_) : errc::unsupported);
  }

  std::string_view operator()(errc (*rule)(const member_facts&)) const {
    if (const auto res = plain(rule); res != right_granted)
      return res;
    if (facts_.is_disbanded()) // `may_disband` lets a retry pass.
      return verdict_of_rule(errc::disbanded);
    if (is_off_)
      return right_turned_off;
    return is_banned_ ? "user_banned" : right_granted;
  }

private:
  member_facts facts_;
  bool is_group_;
  bool is_off_;
  bool is_banned_;
};

} // namespace

bool is_turned_off(const member_facts& group, bool groups_on) {
  return !groups_on && (group.user_group || !group.has_roles());
}

std::vector<chat_right> rights_in_chat(const right_facts& x,
                                       const option_values& options) {
  const auto& rules = options.moderation;
  const group_verdicts in_group{x, options.client_api.groups_on};
  const auto write = verdict_of_send(x.writing);
  const auto send = moderation::allows_channel_type(rules, x.channel.type)
                      ? write
                      : right_turned_off;
  const auto mention
    = verdict_of_rule(moderation::may_mention_all(rules, x.member));
  const auto manage = in_group(may_manage);
  const auto members = in_group(may_change_members);
  const auto is_full = x.member.member_count >= members_max_of(x.member);
  const auto is_closed = options.client_api.closed_on;
  std::vector<chat_right> res{
    {"send", send},
    {"react", write},
    {"edit", send},
    // Otherwise only the age of a message limits it.
    {"recall", x.member.is_frozen() ? "frozen" : right_granted},
    {"recall_any", manage},
    {"pin", x.channel.type == channel_type::person ? write : manage},
    {"mention_all", first_objection(send, mention)},
    {"change_profile", in_group(may_change_profile)},
    {"set_read_only", manage},
    {"set_open",
     first_objection(members, is_closed ? right_turned_off : right_granted)},
    {"silence", manage},
    {"add_members", first_objection(members, is_full ? "full" : right_granted)},
    {"remove_members", members},
    {"set_roles", in_group(may_set_roles)},
    {"leave", in_group.plain(may_leave)},
    {"disband", in_group(may_disband)},
  };
  for (auto& one : res)
    one.verdict = x.member.observer ? "observer" : one.verdict;
  return res;
}

} // namespace jindou
