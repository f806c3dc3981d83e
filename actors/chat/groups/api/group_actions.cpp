#include "actors/chat/groups/api/line_writes.hpp"
#include "actors/chat/groups/api/skipped_users.hpp"
#include "actors/chat/groups/api/social_actions.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/users/api/blocks/invitations.hpp"
#include "actors/http/api/guards/content_rules.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/node_api/access/policy_reads.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/sessions/session_events.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/users/exempt_users.hpp"
#include "messages/policy/tenants.hpp"

#include <algorithm>
#include <utility>

// Creates user groups, and changes members and roles.

namespace jindou::actors::http {

namespace {

using group_check = waiting<result<void, api_error>>;

/// Checks that a client could send a one-to-one message to each of `uids`.
group_check need_reachable(http_call& call, std::vector<std::string> uids) {
  if (call.caller.is_user())
    std::erase(uids, call.caller.user().uid);
  if (call.caller.is_manager() || uids.empty())
    co_return result<void, api_error>{};
  call.catch_up_ahead();
  const auto& from = call.caller.user().uid;
  const auto& options = *call.options.config;
  static constexpr policy::action sending[]{policy::action::send};
  std::vector<access_case> chats;
  chats.reserve(uids.size());
  for (const auto& uid : uids)
    chats.push_back(
      {from, {channel_type::person, person_channel_id(from, uid)}});
  const auto e = co_await read_needed_facts(call, chats, sending, options);
  if (e != errc::none)
    co_return social_failure(call, e);
  for (std::size_t i = 0; i < uids.size(); ++i) {
    const auto res = chats[i].decide(policy::action::send, options).why;
    if (res == errc::send_banned)
      co_return with_cause(
        not_allowed("a user who may not send cannot add members"),
        cause_of_ruling(res));
    if (res == errc::none)
      continue;
    auto why = not_allowed("the user may not send messages to " + uids[i]);
    why.summary = "the user may not send messages to a new member";
    why.cause = cause_of_ruling(res);
    co_return why;
  }
  co_return result<void, api_error>{};
}

group_check admit_creation(http_call& call, const command::group_create& x) {
  CO_TRY(co_await need_allowed_change(call, x.channel, x.profile));
  CO_TRY(co_await need_reachable(call, x.uids));
  co_return co_await admit_invitation(call, x.channel, x.uids);
}

/// The first attempt can have failed after it created the group. So a retry
/// creates the missing conversations of those who are still members.
waiting<result<void>> finish_creation(http_call& call,
                                      const command::group_create& x) {
  CO_TRY(members,
         co_await read_members(call, x.channel, command::list::subscriber));
  proposal_list all;
  for (const auto& one : members)
    if (std::ranges::binary_search(x.uids, one.uid))
      all.add(data_owner::user(one.uid),
              command::conversation_put{one.uid, x.channel});
  call.note_change(data_owner::channel(x.channel));
  CO_TRY(first_error(co_await call.propose_all(std::move(all))));
  co_return co_await call.wait_until_visible();
}

} // namespace

std::string full_group_text(const member_facts& group) {
  return "a group has at most " + std::to_string(members_max_of(group))
         + " members";
}

waiting<result<void>> change_group(http_call& call, channel_key group,
                                   event_type event, command::any x) {
  channel_order order{std::move(group), event, {}, {}};
  order.commands.push_back(std::move(x));
  CO_TRY(co_await carry_out_with_lines(call, std::move(order)));
  co_return co_await call.wait_until_visible();
}

json_response create_group(http_call& call, command::group_create x) {
  if (auto why = objection_to_profile(call, x.profile.name.value_or(""),
                                      x.profile.extra.value_or("")))
    co_return *std::move(why);
  x.by = acting_user(call);
  if (call.caller.is_user() && !is_exempt(*call.options.config, x.by))
    x.groups_max = call.options.config->client_api.groups_per_user_max;
  CO_TRY(facts, co_await read_member_facts(call, x.channel, x.owner));
  result<void> done = errc::request_reused;
  if (!facts.user_group) {
    CO_TRY(co_await admit_creation(call, x));
    done
      = co_await change_group(call, x.channel, event_type::channel_create, x);
  }
  if (!done && done.error() == errc::request_reused)
    done = co_await finish_creation(call, x);
  if (!done && done.error() == errc::not_allowed)
    co_return not_allowed("another channel has the id of this request_id");
  if (!done)
    co_return social_failure(call, done.error(),
                             "the user has created too many groups "
                             "(client-api.groups-per-user-max)");
  co_return json_object{}
    .text("channel_id", x.channel.id)
    .number("channel_type", x.channel.type)
    .end();
}

json_response put_role(http_call& call, command::role_put x) {
  x.by = acting_user(call);
  const auto owner = data_owner::channel(x.channel);
  call.note_change(owner);
  const std::vector<command::any> one{x};
  auto done = first_error(co_await call.propose(owner, one));
  // A role decides who may send to a read-only group.
  if (done)
    done = co_await call.wait_until_visible();
  if (!done)
    co_return social_failure(call, done.error(),
                             "a group has at most 100 administrators");
  co_return ok_json();
}

json_response add_to_group(http_call& call, command::group_add x) {
  x.by = acting_user(call);
  command::any addition = x;
  CO_TRY(skipped, co_await skip_barred(call, x.channel, {&addition, 1}));
  x = std::get<command::group_add>(std::move(addition));
  CO_TRY(co_await need_reachable(call, x.uids));
  CO_TRY(co_await admit_invitation(call, x.channel, x.uids));
  const auto done
    = co_await change_group(call, x.channel, event_type::subscriber_add, x);
  if (done)
    co_return addition_json(skipped);
  co_return social_failure(call, as_error_of_addition(done.error()),
                           full_group_text(call.access.facts.member));
}

prepared<command::group_remove> classify_removal(http_call& call,
                                                 command::group_remove x) {
  x.by = acting_user(call);
  if (x.uids == std::vector{x.by})
    call.action = policy::action::leave;
  co_return x;
}

json_response remove_from_group(http_call& call, command::group_remove x) {
  const auto done
    = co_await change_group(call, x.channel, event_type::subscriber_remove, x);
  if (done)
    co_return ok_json();
  // That group has no members, and only its erasure would reveal it.
  if (done.error() == errc::group_erasing && call.caller.is_user()
      && has_tenants(*call.options.config))
    co_return social_failure(call, errc::not_subscribed);
  co_return done.error();
}

waiting<result<void>> carry_out_with_roles(http_call& call,
                                           channel_order order) {
  // A list in several parts has its `reset` in a command before the last.
  const auto resets = [](const command::any& x) {
    const auto* add = std::get_if<command::members_add>(&x);
    return add != nullptr && add->reset;
  };
  if (order.commands.end() - std::ranges::find_if(order.commands, resets) > 1) {
    CO_TRY(roles, co_await read_roles(call, order.channel));
    std::vector<std::string> uids;
    uids.reserve(roles.size());
    for (const auto& x : roles)
      uids.push_back(x.uid);
    move_to_first_part(order.commands, uids);
  }
  co_return co_await carry_out_with_lines(call, std::move(order));
}

} // namespace jindou::actors::http
