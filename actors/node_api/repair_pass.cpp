#include "actors/node_api/repair_pass.hpp"

#include "actors/chat/conversations/due_alerts.hpp"
#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace jindou::actors {

namespace {

/// Makes one proposal for each Raft group.
waiting<result<void>> propose_repairs(node_call& call,
                                      std::vector<repair>& all) {
  const auto group_of
    = [&call](const repair& x) { return call.group_of(x.owner); };
  std::ranges::sort(all, {}, group_of);
  proposal_list proposals;
  for (const auto& x : all)
    for (const auto& one : x.commands)
      proposals.add(data_owner::group(group_of(x)), one);
  co_return first_error(co_await call.propose_all(std::move(proposals)));
}

/// Returns false if the alerts of a group must wait, for example for space on
/// the disk. The other repairs then still take place.
waiting<bool> announce_all(node_call& call,
                           std::vector<keyed::due_alert_row> all) {
  static_assert(fetch_repairs::rows_max
                <= command::announcements_put::items_max);
  std::map<channel_key, std::vector<keyed::due_alert_row>> by_group;
  for (auto& x : all)
    by_group[x.channel].push_back(std::move(x));
  for (auto& some : by_group)
    if (!co_await announce(call, std::move(some.second)))
      co_return false;
  co_return true;
}

} // namespace

repair_pass repair_pass::sweep(group_id group) {
  repair_pass res{group, 0};
  res.at_ = {repair_cursor::stage::members, 1};
  return res;
}

/// Most groups have no rows, and then need no barrier. A group without a read
/// lease is left out, so that it does not delay the repairs for other groups.
waiting<result<repair_page>> repair_pass::read_page(node_call& call) {
  fetch_repairs query{group_, at_, up_to_};
  call.renew_deadline();
  auto page = co_await call.read_local(query);
  if (!page || page->rows == 0)
    co_return page;
  if (page->more)
    query.up_to = up_to_ = std::min(up_to_, many_up_to_);
  auto groups = call.data_groups();
  query.current.resize(groups.size() + 1);
  std::erase_if(groups, [&call](auto x) { return !call.has_read_lease(x); });
  for (const auto x : groups)
    query.current[call.group_of(x)] = true;
  CO_TRY(co_await call.catch_up(groups));
  co_return co_await call.read_local(std::move(query));
}

/// The next page can have further rows of this page's last position.
waiting<result<void>> repair_pass::drop_checked(node_call& call,
                                                const repair_page& page) {
  command::pending_drop drop{drop_from_,
                             page.next.number - (page.more ? 1 : 0)};
  if (sweeps()) {
    if (page.more)
      co_return result<void>{};
    drop.first = drop.last = keyed::pending_change_row::sweep_position;
  } else if (page.skipped) {
    drop_from_ = page.next.number + 1;
    co_return result<void>{};
  }
  if (drop.first > drop.last)
    co_return result<void>{};
  CO_TRY(co_await call.apply(data_owner::group(group_), drop));
  drop_from_ = drop.last + 1;
  co_return result<void>{};
}

waiting<result<void>> repair_pass::step(node_call& call) {
  CO_TRY(page, co_await read_page(call));
  needs_sweep_ = page.needs_sweep;
  reversed_ = std::move(page.reversed);
  if (!co_await announce_all(call, std::move(page.due_alerts)))
    page.skipped = true;
  CO_TRY(co_await propose_repairs(call, page.repairs));
  repaired_ += page.repairs.size();
  if (page.skipped && sweeps())
    co_return errc::unavailable;
  CO_TRY(co_await drop_checked(call, page));
  skipped_ = skipped_ || page.skipped;
  ended_ = !page.more;
  at_ = std::move(page.next);
  co_return result<void>{};
}

waiting<result<group_positions>> applied_positions(node_call& call) {
  return call.read_local(fetch_positions{call.data_groups().size(), {}});
}

waiting<result<void>> finish_changes(node_call& call, data_owners owners) {
  CO_TRY(co_await call.catch_up(owners));
  CO_TRY(positions, co_await applied_positions(call));
  std::set<group_id> groups;
  for (const auto x : owners)
    groups.insert(call.group_of(x));
  auto later = call.next_call();
  for (const auto group : groups) {
    repair_pass pass{group, position_in(positions, group)};
    while (!pass.ended())
      CO_TRY(co_await pass.step(later));
    if (pass.skipped())
      co_return errc::unavailable;
  }
  co_return result<void>{};
}

} // namespace jindou::actors
