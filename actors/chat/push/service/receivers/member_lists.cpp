#include "actors/chat/push/service/receivers/member_lists.hpp"

#include "messages/chat/groups/social_rules.hpp"
#include "messages/policy/read_rule.hpp"

#include <utility>
#include <vector>

namespace jindou::actors::device_push {

bool needs_members(const arrival& x) {
  const auto& message = *x.push.message;
  return !has_two_ends(message.channel) && !message.is_announced()
         && !x.is_quiet;
}

waiting<void> read_member_lists(node_call call, webhooks::receiver_lists& from,
                                std::size_t members_max, member_lists& to) {
  std::vector<fetch_member_facts> queries;
  queries.reserve(to.size());
  for (const auto& [channel, x] : to)
    queries.push_back({channel, {}, {}});
  const auto facts = co_await call.read_all(std::move(queries));
  const auto replies
    = call.expect<webhooks::receiver_lists::list_ptr>(to.size());
  std::size_t i = 0;
  for (auto& [channel, x] : to) {
    x.is_large = facts[i] && facts[i]->member_count > members_max;
    x.with_observers = facts[i] && facts[i]->alerts_observers();
    x.is_read_only
      = facts[i] && (facts[i]->flags & command::channel_flags::read_only) != 0;
    if (facts[i] && !x.is_large)
      from.find(channel, replies.receiver(i), x.with_observers);
    else
      replies.receiver(i)(errc::unavailable);
    ++i;
  }
  const auto lists = co_await replies.all();
  i = 0;
  for (auto& [channel, x] : to)
    if (const auto& list = lists[i++])
      x.members = *list;
}

} // namespace jindou::actors::device_push
