#include "messages/policy/send_rights.hpp"

#include "messages/chat/groups/social_rules.hpp"
#include "messages/policy/number_ranges.hpp"

namespace jindou::moderation {

bool allows_channel_type(const send_options& rules, std::uint8_t type) {
  return rules.channel_types.empty() || lists_number(rules.channel_types, type);
}

errc may_mention_all(const send_options& rules, const member_facts& sender) {
  // A watcher may write to a group of any size, but must not alert its members.
  if ((sender.flags & command::channel_flags::public_write) != 0
      && !sender.subscribed && !sender.observer)
    return errc::not_subscribed;
  if (!sender.has_roles() || rules.mention_all_members_max == 0
      || sender.member_count <= rules.mention_all_members_max)
    return errc::none;
  if (!sender.subscribed)
    return sender.observer ? errc::not_allowed : errc::not_subscribed;
  return sender.role == keyed::member_role::member ? errc::forbidden_mention
                                                   : errc::none;
}

} // namespace jindou::moderation
