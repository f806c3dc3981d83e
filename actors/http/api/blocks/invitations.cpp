#include "actors/http/api/blocks/invitations.hpp"

#include "actors/http/api/social/social_actions.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/tables/feature_rows.hpp"

#include <utility>

namespace jindou::actors::http {

namespace {

waiting<result<void, api_error>>
need_unblocked_group(http_call& call, const channel_key& group,
                     const std::vector<std::string>& uids) {
  std::vector<fetch_rows> queries;
  queries.reserve(uids.size());
  for (const auto& uid : uids)
    queries.push_back(
      keyed::query_rows(keyed::row_with<keyed::blocked_group_row>(uid, group)));
  const auto found = co_await call.read_each(std::move(queries));
  if (!found)
    co_return social_failure(call, found.error());
  for (std::size_t i = 0; i < uids.size(); ++i) {
    if ((*found)[i].empty())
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
  const auto ends = co_await read_ends(call, chats);
  if (!ends)
    co_return ends.error();
  for (std::size_t i = 0; i < uids.size(); ++i)
    if ((*ends)[i].last_seq == 0)
      charge.peers.push_back(uids[i]);
  if (charge.peers.empty())
    co_return result<void>{};
  std::vector<command::any> one;
  one.emplace_back(std::move(charge));
  co_return co_await propose_for(call, own, std::move(one));
}

} // namespace

waiting<result<void, api_error>>
admit_invitation(http_call& call, channel_key group,
                 std::vector<std::string> uids) {
  if (call.caller.is_manager()
      || !call.options.node.has_level(fourth_feature_level))
    co_return result<void, api_error>{};
  std::erase(uids, call.caller.user().uid);
  if (auto open = co_await need_unblocked_group(call, group, uids); !open)
    co_return open;
  const auto counted = co_await count_new_contacts(call, uids);
  if (counted)
    co_return result<void, api_error>{};
  if (counted.error() != errc::too_many_contacts)
    co_return social_failure(call, counted.error());
  call.options.counters->add(counter::new_contacts_rejected);
  co_return api_error{409, "limit_reached",
                      "the user would have too many new contacts today "
                      "(rates.new-contacts-per-day)"};
}

} // namespace jindou::actors::http
