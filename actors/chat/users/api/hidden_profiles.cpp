#include "actors/chat/users/api/hidden_profiles.hpp"

#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/presence/service/presence_store.hpp"
#include "actors/chat/users/api/profile_rules.hpp"
#include "messages/basics/try.hpp"
#include "messages/policy/tenants.hpp"

#include <utility>

namespace jindou::actors::http {

namespace {

/// Returns the indexes of the users who are hidden from the caller.
waiting<result<std::vector<std::size_t>>>
find_hidden_users(http_call& call, const std::vector<wanted_profile>& all) {
  const auto& own = call.caller.user().uid;
  std::vector<std::size_t> others;
  std::vector<fetch_member_facts> queries;
  std::vector<presence_question> questions;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto& [of, via] = all[i];
    if (of.type != channel_type::person || of.id == own
        || share_tenant(*call.options.config, own, of.id))
      continue;
    others.push_back(i);
    queries.push_back({of, own, {}});
    // Without a watcher, the question reads no channel.
    questions.push_back({of.id, via.id.empty() ? std::string{} : own, via});
  }
  CO_TRY(users, co_await call.read_each(std::move(queries)));
  const auto chats
    = co_await watching::read_presence_facts(call, std::move(questions));
  std::vector<std::size_t> res;
  for (std::size_t i = 0; i < others.size(); ++i) {
    if (chats[i].error != errc::none)
      co_return chats[i].error;
    if (!users[i].allowed && !has_met(all[others[i]].via, chats[i]))
      res.push_back(others[i]);
  }
  co_return res;
}

} // namespace

waiting<result<std::vector<keyed::profile_row>>>
read_visible_profiles(http_call& call, std::vector<wanted_profile> all) {
  std::vector<channel_key> channels;
  channels.reserve(all.size());
  for (const auto& x : all)
    channels.push_back(x.of);
  auto res = co_await read_profiles(call, std::move(channels));
  if (!res || call.caller.is_manager()
      || !call.options.config->client_api.closed_on)
    co_return res;
  // The check follows the read, so it returns nothing from after a removal.
  CO_TRY(hidden, co_await find_hidden_users(call, all));
  for (const auto i : hidden)
    (*res)[i] = {};
  co_return res;
}

} // namespace jindou::actors::http
