#include "actors/chat/groups/api/group_writes.hpp"

#include "actors/chat/conversations/api/unread_arrival.hpp"
#include "actors/chat/conversations/due_alerts.hpp"
#include "actors/chat/groups/api/line_writes.hpp"
#include "actors/chat/groups/notes.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/try.hpp"
#include "messages/catalog/command_traits.hpp"
#include "messages/chat/groups/tables/group_version_row.hpp"
#include "messages/options.hpp"

#include <algorithm>
#include <span>
#include <utility>
#include <vector>

namespace jindou::actors::http {

namespace {

result<command::group_put> entry_of_steps(const http_call& call,
                                          command::group_put x,
                                          std::span<const command::any> steps) {
  x.history_since_join = is_since_join(*call.options.config);
  return command::with_steps(std::move(x), steps);
}

// -- in one entry -------------------------------------------------------------

/// The lines are those that the steps would write one by one.
std::vector<group_line> lines_of_plan(const http_call& call,
                                      const group_state& before,
                                      const group_plan& plan) {
  const auto& options = call.options.config->client_api;
  std::vector<group_line> res;
  if (before.facts.member_count > line_members_max
      || (plan.after.facts.flags & command::channel_flags::public_read) != 0)
    return res;
  if (plan.after.facts.has_system_lines(options.group_lines_on)
      && (before.facts.user_group || options.member_lists_on))
    res = member_lines({before.members.begin(), before.members.end()},
                       plan.steps);
  if (before.facts.has_system_lines(options.group_lines_on)
      && plan.after.profile.name != before.profile.name)
    res.insert(res.begin(), {line_actions::renamed, {}});
  return res;
}

/// Only the replicas know a successor.
waiting<result<group_state>> with_successor(http_call& call, channel_key group,
                                            group_state x) {
  if (!x.owner.empty() || !x.facts.has(keyed::group_rule::succession))
    co_return x;
  CO_TRY(roles, co_await read_roles(call, std::move(group)));
  for (const auto& one : roles)
    if (one.role == keyed::member_role::owner)
      x.owner = one.uid;
  std::erase(x.admins, x.owner);
  co_return x;
}

// -- step by step -------------------------------------------------------------

/// The channel actor writes the parts of a long list without a pause.
std::size_t steps_of_one_order(std::span<const command::any> steps) {
  const auto code = command::op_of(steps.front());
  if (!command::is_one_of<command::members_add, command::members_remove>(code))
    return 1;
  const auto is_other
    = [code](const command::any& x) { return command::op_of(x) != code; };
  return std::ranges::find_if(steps, is_other) - steps.begin();
}

/// Only a `group_put` can alert again, and only its removals spare the users
/// who have joined by themselves.
command::any as_own_entry(const http_call& call, const channel_key& group,
                          const group_plan& plan, const command::any& x) {
  const auto again
    = plan.alerts_again && std::holds_alternative<command::alerts_put>(x);
  if (!again && !std::holds_alternative<command::members_remove>(x))
    return x;
  auto entry
    = entry_of_steps(call, {.channel = group, .alerts_again = again}, {&x, 1});
  return entry ? command::any{*std::move(entry)} : x;
}

waiting<result<void>> open_unread_for_step(http_call& call, command::any x) {
  if (const auto* assign = std::get_if<command::members_assign>(&x))
    co_return co_await open_unread(call, *assign);
  if (const auto* add = std::get_if<command::observers_add>(&x))
    co_return co_await open_unread(call, *add);
  co_return result<void>{};
}

waiting<result<void>> write_steps(http_call& call, channel_key group,
                                  std::vector<command::any> steps) {
  const auto& first = steps.front();
  if (const auto* x = std::get_if<command::staff_put>(&first))
    co_return co_await replace_staff(call, group, x->uids);
  if (const auto* x = std::get_if<command::profile_put>(&first))
    co_return co_await propose_with_line(call, *x);
  if (command::traits_of(command::op_of(first)).notifies
      != command::notifies::channel)
    co_return first_error(
      co_await call.propose(data_owner::channel(group), steps));
  CO_TRY(co_await open_unread_for_step(call, first));
  channel_order order{group, event_type::channel_update, std::move(steps), {}};
  co_return co_await carry_out_with_lines(call, std::move(order));
}

/// The plan was free of these errors when the group was read.
bool shows_other_change(const command::any& step, errc e) {
  return (std::holds_alternative<command::role_put>(step)
          || std::holds_alternative<command::observers_add>(step))
         && (e == errc::not_found || e == errc::too_large
             || e == errc::invalid_argument);
}

} // namespace

std::optional<command::group_put> entry_for_plan(const http_call& call,
                                                 const channel_key& group,
                                                 const group_state& before,
                                                 const group_plan& plan) {
  if (!plan.fits_one_entry())
    return std::nullopt;
  auto res = entry_of_steps(
    call, {group, before.stored_version, {}, plan.alerts_again}, plan.steps);
  return res ? std::optional{*std::move(res)} : std::nullopt;
}

waiting<result<group_state>> write_at_once(http_call& call,
                                           command::group_put entry,
                                           const group_state& before,
                                           const group_plan& plan) {
  const auto group = entry.channel;
  channel_order order{group, event_type::channel_update, {}, {}};
  order.commands.emplace_back(std::move(entry));
  const auto done = co_await carry_out_for_results(call, std::move(order));
  auto ok = first_error(done);
  if (ok && done->front().changed != plan.steps.size())
    ok = errc::version_conflict;
  if (ok)
    ok = co_await announce_due_alerts(call, group);
  if (ok)
    ok = co_await unlist_notes_for(call, group, plan.former_staff);
  if (ok)
    ok = co_await write_lines(call, group, lines_of_plan(call, before, plan),
                              done);
  CO_TRY(ok);
  auto after = plan.after;
  after.stored_version
    = keyed::group_version_row::next(before.stored_version, done->front().time);
  co_return co_await with_successor(call, group, std::move(after));
}

waiting<result<group_state>> write_in_steps(http_call& call, channel_key group,
                                            const group_plan& plan) {
  for (std::span left{plan.steps}; !left.empty();) {
    const auto some = left.first(steps_of_one_order(left));
    left = left.subspan(some.size());
    std::vector<command::any> steps;
    steps.reserve(some.size());
    for (const auto& x : some)
      steps.push_back(as_own_entry(call, group, plan, x));
    call.renew_deadline();
    call.access = {}; // The step before can have changed these facts.
    if (auto done = co_await write_steps(call, group, std::move(steps)); !done)
      co_return shows_other_change(some.front(), done.error())
        ? errc::version_conflict
        : done.error();
  }
  if (plan.alerts_again)
    CO_TRY(co_await announce_due_alerts(call, group));
  fetch_group query{std::move(group)};
  co_return co_await call.read(std::move(query));
}

} // namespace jindou::actors::http
