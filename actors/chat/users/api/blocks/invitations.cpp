#include "actors/chat/users/api/blocks/invitations.hpp"

#include "actors/chat/groups/api/social_actions.hpp"
#include "actors/chat/presence/service/presence_store.hpp"
#include "actors/http/api/daily_limit.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/users/exempt_users.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/rate_limits.hpp"
#include "messages/tables/feature_rows.hpp"

#include <utility>

namespace jindou::actors::http {

namespace {

using invitation_check = waiting<result<void, api_error>>;

invitation_check need_unblocked_group(http_call& call, const channel_key& group,
                                      const std::vector<std::string>& uids) {
  std::vector<fetch_rows> queries;
  queries.reserve(uids.size());
  for (const auto& uid : uids)
    queries.push_back(
      keyed::query_rows(keyed::row_with<keyed::blocked_group_row>(uid, group)));
  CO_TRY(found, co_await call.read_each(std::move(queries)));
  for (std::size_t i = 0; i < uids.size(); ++i) {
    if (found[i].empty())
      continue;
    auto why = not_allowed(uids[i] + " has forbidden being added to the group");
    why.summary = "a new member has forbidden being added to the group";
    co_return why;
  }
  co_return result<void, api_error>{};
}

waiting<result<void>> count_new_contacts(http_call& call,
                                         const std::vector<std::string>& uids) {
  const auto& own = call.caller.user().uid;
  command::contacts_charge charge{
    own, {}, call.options.config->rates.new_contacts_per_day};
  if (charge.contacts_max == 0)
    co_return result<void>{};
  std::vector<conversation_view> chats;
  chats.reserve(uids.size());
  for (const auto& uid : uids)
    chats.push_back({{channel_type::person, person_channel_id(own, uid)}});
  CO_TRY(ends, co_await read_ends(call, chats));
  for (std::size_t i = 0; i < uids.size(); ++i)
    if (ends[i].last_seq == 0)
      charge.peers.push_back(uids[i]);
  if (charge.peers.empty())
    co_return result<void>{};
  const auto exceeds_a_day = charge.peers.size() > charge.contacts_max;
  const auto done
    = co_await call.apply(data_owner::user(own), std::move(charge));
  if (!done && done.error() == errc::too_many_contacts && exceeds_a_day)
    co_return errc::too_large;
  CO_TRY(done);
  co_return result<void>{};
}

/// Returns those of `uids` who have never written to the caller, and who are
/// not yet members of the group.
waiting<result<std::vector<std::string>>>
find_strangers(http_call& call, const channel_key& group,
               const std::vector<std::string>& uids) {
  const auto& own = call.caller.user().uid;
  std::vector<presence_question> questions;
  std::vector<fetch_member_facts> queries;
  for (const auto& uid : uids) {
    questions.push_back(
      {uid, own, {channel_type::person, person_channel_id(own, uid)}});
    queries.push_back({group, uid, {}});
  }
  CO_TRY(places, co_await call.read_each(std::move(queries)));
  const auto chats
    = co_await watching::read_presence_facts(call, std::move(questions));
  std::vector<std::string> res;
  for (std::size_t i = 0; i < uids.size(); ++i) {
    if (chats[i].error != errc::none)
      co_return chats[i].error;
    if (!chats[i].has_written && !places[i].subscribed)
      res.push_back(uids[i]);
  }
  co_return res;
}

/// Returns those of `uids` who have set `only_contacts_add`.
waiting<result<std::vector<std::string>>>
find_guarded(http_call& call, const std::vector<std::string>& uids) {
  using keyed::invitation_rule_row;
  std::vector<fetch_rows> queries;
  queries.reserve(uids.size());
  for (const auto& uid : uids)
    queries.push_back(
      keyed::query_rows(keyed::row_with<invitation_rule_row>(uid)));
  CO_TRY(found, co_await call.read_each(std::move(queries)));
  std::vector<std::string> res;
  for (auto& rows : found)
    for (auto& x : keyed::rows_as<invitation_rule_row>(std::move(rows)))
      if (x.only_contacts_add)
        res.push_back(std::move(x.uid));
  co_return res;
}

invitation_check need_consent(http_call& call, const channel_key& group,
                              const std::vector<std::string>& uids) {
  CO_TRY(co_await need_unblocked_group(call, group, uids));
  CO_TRY(guarded, co_await find_guarded(call, uids));
  CO_TRY(strangers, co_await find_strangers(call, group, guarded));
  if (strangers.empty())
    co_return result<void, api_error>{};
  call.options.counters->add(counter::invitations_rejected);
  auto why = not_allowed(strangers.front()
                         + " can be added only by contacts, and has never "
                           "written to the user");
  why.summary = "a new member can be added only by contacts";
  co_return why;
}

invitation_check charge_strangers(http_call& call, const channel_key& group,
                                  const std::vector<std::string>& uids) {
  constexpr auto most = rate_limits::stranger_groups.amount;
  if (!call.options.config->moderation.on)
    co_return result<void, api_error>{};
  CO_TRY(strangers, co_await find_strangers(call, group, uids));
  if (strangers.empty())
    co_return result<void, api_error>{};
  const auto& own = call.caller.user().uid;
  command::invitations_charge charge{own, group, std::move(strangers), most};
  const auto counted
    = co_await call.apply(data_owner::user(own), std::move(charge));
  if (counted)
    co_return result<void, api_error>{};
  if (counted.error() != errc::too_many_contacts)
    co_return counted.error();
  call.options.counters->add(counter::invitations_rejected);
  co_return daily_limit_reached(
    "a user can add somebody who has never written to that user to at most "
      + std::to_string(most) + " groups a day",
    call.options.port->cluster_ms());
}

} // namespace

waiting<result<void, api_error>>
admit_invitation(http_call& call, channel_key group,
                 std::vector<std::string> uids) {
  if (call.caller.is_manager())
    co_return result<void, api_error>{};
  std::erase(uids, call.caller.user().uid);
  CO_TRY(co_await need_consent(call, group, uids));
  if (is_exempt(*call.options.config, call.caller.user().uid))
    co_return result<void, api_error>{};
  const auto counted = co_await count_new_contacts(call, uids);
  if (counted)
    co_return co_await charge_strangers(call, group, uids);
  const auto passes = counted.error() == errc::too_many_contacts;
  if (!passes && counted.error() != errc::too_large)
    co_return counted.error();
  call.options.counters->add(counter::new_contacts_rejected);
  co_return daily_limit_reached("the user would have too many new contacts "
                                "today (rates.new-contacts-per-day)",
                                call.options.port->cluster_ms(), passes);
}

} // namespace jindou::actors::http
