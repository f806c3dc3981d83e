#include "actors/chat/conversations/api/unread_arrival.hpp"

#include "actors/chat/conversations/due_alerts.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "messages/basics/channel_flags.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/options.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace jindou::actors::http {

namespace {

/// Returns nobody if the group will reject the command.
waiting<result<std::vector<arriving_reader>>>
read_non_members(http_call& call, channel_key group,
                 std::vector<std::string> uids) {
  std::set<std::string> named{uids.begin(), uids.end()};
  named.erase("");
  std::vector<fetch_member_facts> queries;
  queries.reserve(named.size());
  for (const auto& uid : named)
    queries.push_back({group, uid, {}});
  CO_TRY(facts, co_await call.read_each(std::move(queries)));
  std::vector<arriving_reader> res;
  auto next = facts.begin();
  for (const auto& uid : named)
    if (const auto& x = *next++; !x.subscribed
                                 && !command::channel_flags::is_erasing(x.flags)
                                 && ticket_of_notes(group, x.flags).empty())
      res.push_back({uid});
  co_return res;
}

const keyed::observer_row*
observer_among(const std::vector<keyed::observer_row>& all,
               const std::string& uid) {
  const auto res
    = std::ranges::lower_bound(all, uid, {}, &keyed::observer_row::uid);
  return res != all.end() && res->uid == uid ? &*res : nullptr;
}

} // namespace

waiting<result<void>> open_unread(http_call& call, command::members_assign x) {
  CO_TRY(all, co_await read_non_members(call, x.channel, std::move(x.uids)));
  if (is_since_join(*call.options.config)) {
    CO_TRY(observers, co_await read_observers(call, x.channel));
    std::vector<arriving_reader> promoted;
    for (const auto& one : all)
      if (const auto* row = observer_among(observers, one.uid))
        promoted.push_back({one.uid, row->after_seq});
    all = std::move(promoted);
  }
  co_return co_await put_unread(call, std::move(x.channel), std::move(all));
}

waiting<result<void>> open_unread(http_call& call, command::observers_add x) {
  CO_TRY(group, co_await read_member_facts(call, x.channel, {}));
  // The system lines need the same facts, and then read nothing.
  call.access = {{}, x.channel};
  call.access.add(group);
  if (!group.alerts_observers() || is_since_join(*call.options.config))
    co_return result<void>{};
  CO_TRY(old, co_await read_observers(call, x.channel));
  std::erase_if(x.uids, [&old](const std::string& uid) {
    return observer_among(old, uid) != nullptr;
  });
  CO_TRY(all, co_await read_non_members(call, x.channel, std::move(x.uids)));
  // The command will fail then.
  if (old.size() + all.size() > keyed::observer_row::observers_max)
    all.clear();
  co_return co_await put_unread(call, std::move(x.channel), std::move(all));
}

} // namespace jindou::actors::http
