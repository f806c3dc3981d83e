#include "actors/chat/reminders/service/suspects.hpp"

#include "actors/chat/groups/social_reads.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/groups/social_rules.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::reminders {

namespace {

waiting<bool> was_never_seen(node_call& call, std::string uid) {
  fetch_user query{
    .uid = std::move(uid), .answer = {}, .with_revocation = true};
  const auto user = co_await call.read(std::move(query));
  co_return user && user->never_seen;
}

/// Returns who answers for the members of a group: its owner, or else the group
/// itself. It returns "" if only the back end adds members.
waiting<std::string> chooser_of_members(node_call& call, channel_key group) {
  const auto facts = co_await read_member_facts(call, group, std::string{});
  if (!facts || !facts->has(keyed::group_rule::admins_change_members))
    co_return std::string{};
  const auto roles = co_await read_roles(call, group);
  if (!roles)
    co_return std::string{};
  const auto owner = std::ranges::find(*roles, keyed::member_role::owner,
                                       &keyed::role_row::role);
  co_return owner == roles->end() ? group.id : owner->uid;
}

} // namespace

waiting<suspects> suspects_of(node_call call, const reminder& x) {
  const auto& chat = x.chats.front();
  auto sender = chat.messages.front().from_uid;
  if (sender == well_known::system_uid)
    sender.clear();
  call.tolerate_lag({});
  if (!x.name.empty() || !co_await was_never_seen(call, x.uid))
    co_return suspects{x.uid, sender};
  auto chooser = sender;
  if (chat.channel.type == channel_type::group)
    chooser = co_await chooser_of_members(call, chat.channel);
  else if (!sender.empty() && co_await was_never_seen(call, sender))
    chooser.clear(); // Only the back end uses that name.
  co_return chooser.empty() ? suspects{x.uid, sender} : suspects{chooser};
}

} // namespace jindou::actors::reminders
