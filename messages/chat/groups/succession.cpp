#include "messages/chat/groups/succession.hpp"

#include "messages/catalog/command.hpp"

namespace jindou {

member_departure::member_departure(std::span<const command::any> commands) {
  constexpr auto subscriber = command::list::subscriber;
  std::vector<command::any> copy;
  for (const auto& x : command::as_list_commands(commands, copy)) {
    if (const auto* add = std::get_if<command::members_add>(&x);
        add != nullptr && add->reset && add->list == subscriber) {
      resets_ = true;
      uids_ = {add->uids.begin(), add->uids.end()};
      return;
    }
    if (const auto* remove = std::get_if<command::members_remove>(&x);
        remove != nullptr && remove->list == subscriber)
      uids_.insert(remove->uids.begin(), remove->uids.end());
    if (const auto* moved = std::get_if<command::observers_add>(&x))
      uids_.insert(moved->uids.begin(), moved->uids.end());
    // The steps of a `group_put` can name the next owner themselves.
    if (const auto* put = std::get_if<command::role_put>(&x);
        put != nullptr && put->role == keyed::member_role::owner) {
      uids_.clear();
      return;
    }
  }
}

std::vector<successor_candidate>
member_departure::left_of(std::vector<successor_candidate> members) const {
  std::erase_if(members, [this](const auto& x) { return removes(x.uid); });
  if (!resets_)
    return members;
  auto added = uids_;
  for (const auto& x : members)
    added.erase(x.uid);
  for (const auto& uid : added)
    members.push_back({uid});
  return members;
}

void successor_choice::consider(const successor_candidate& x,
                                const user_view& user) {
  namespace flags = command::channel_flags;
  auto is = fitness::fit;
  if (x.denied || (user.channel_flags & (flags::ban | flags::send_ban)) != 0)
    is = fitness::banned;
  else if (user.never_seen && user.claimed_at_s == 0)
    is = fitness::never_seen;
  if (is > best_) {
    best_ = is;
    uid_ = x.uid;
  }
}

} // namespace jindou
