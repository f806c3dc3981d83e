#include "actors/chat/groups/notes.hpp"

#include "actors/node_api/reads.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

namespace {

using keyed::staff_row;

/// Lets the conversations of `some` follow the subscribers of the notes.
waiting<result<void>> list_notes_for(node_call& call, channel_key ticket,
                                     std::vector<staff_row> some) {
  if (some.empty())
    co_return result<void>{};
  const auto notes = notes_channel_of(ticket);
  CO_TRY(readers,
         co_await read_members(call, notes, command::list::subscriber));
  const auto group_of = [&call](const staff_row& x) {
    return call.group_of(data_owner::user(x.uid));
  };
  std::ranges::sort(some, {}, group_of);
  proposal_list commands;
  for (const auto& x : some) {
    const auto owner = data_owner::group(group_of(x));
    if (std::ranges::count(readers, x.uid, &list_member::uid) != 0)
      commands.add(
        owner,
        command::conversations_open{
          notes, command::conversation_kind::chat, x.after_seq, {x.uid}});
    else
      commands.add(owner, command::conversations_drop{notes, {x.uid}});
  }
  co_return first_error(co_await call.propose_all(std::move(commands)));
}

} // namespace

waiting<result<std::vector<staff_row>>> read_staff(node_call& call,
                                                   channel_key ticket) {
  static_assert(staff_row::staff_max <= fetch_rows::rows_max);
  co_return co_await call.list(keyed::rows_with<staff_row>(ticket));
}

/// A row with another time belongs to another call, which finishes it.
waiting<result<void>> finish_change_of_notes(node_call& call,
                                             channel_key ticket,
                                             const applied_list& done) {
  CO_TRY(staff, co_await read_staff(call, ticket));
  std::erase_if(staff, [&done](const staff_row& x) {
    return std::ranges::count(done, x.changed_at_ms, &command::applied::time)
           == 0;
  });
  co_return co_await list_notes_for(call, std::move(ticket), std::move(staff));
}

waiting<result<void>> unlist_notes_for(node_call& call, channel_key ticket,
                                       std::vector<std::string> uids) {
  std::vector<staff_row> former;
  former.reserve(uids.size());
  for (auto& uid : uids)
    former.push_back({ticket, std::move(uid)});
  return list_notes_for(call, std::move(ticket), std::move(former));
}

waiting<result<void>> replace_staff(node_call& call, channel_key ticket,
                                    std::vector<std::string> uids) {
  CO_TRY(former, co_await read_staff(call, ticket));
  std::erase_if(former, [&uids](const staff_row& x) {
    return x.changed_at_ms == 0 || std::ranges::count(uids, x.uid) != 0;
  });
  channel_order order{ticket, event_type::channel_update, {}, {}};
  if (!uids.empty())
    order.commands.emplace_back(
      command::channel_put{ticket, command::channel_flags::exists, true});
  order.commands.emplace_back(command::staff_put{ticket, std::move(uids)});
  CO_TRY(co_await carry_out(call, std::move(order)));
  co_return co_await list_notes_for(call, std::move(ticket), std::move(former));
}

} // namespace jindou::actors
