#include "actors/node_api/write_access.hpp"

#include "actors/basics/control_state/system_accounts.hpp"
#include "actors/pools/channel/permission.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/files/file_keys.hpp"
#include "messages/options.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

namespace jindou::actors {

namespace {

/// One channel, with what its lists and those of its person say of the user.
struct write_case {
  channel_key channel;
  /// The user whose own lists decide too, or "".
  std::string person;
  sender_facts of_channel = {};
  sender_facts of_person = {};

  ruling verdict(const permission::sender& who,
                 const option_values& options) const {
    const auto res = verdict_of_lists(who, options);
    const auto has_passed
      = res == errc::none || res == permission::in_read_only_group;
    return has_passed && permission::is_frozen_for(who, of_channel.flags)
             ? ruling{errc::frozen}
             : res;
  }

  ruling verdict_of_lists(const permission::sender& who,
                          const option_values& options) const {
    if (!of_channel.subscribed && !of_channel.observer
        && permission::is_hidden_from_outsiders(options, who, channel))
      return {errc::not_subscribed};
    auto first = permission::by_channel(
      permission::of_channel(channel.type, of_channel.flags), false);
    if (first == errc::none && !person.empty() && !who.system_account)
      first = permission::of_contact(
        options, {who.uid, person}, of_person.lists,
        {channel.type, options.auth.whitelist_off_of_person,
         of_channel.subscribed});
    if (first == errc::none && of_channel.observer)
      return permission::for_observer;
    if (first != errc::none
        || !permission::asks_channel(who, channel.type, channel.id))
      return first;
    const auto& lists = of_channel.lists;
    const auto res = permission::of_group(
      {lists.denied, of_channel.subscribed, !lists.allows_some, lists.allowed});
    return res == errc::none && lists.only_reads
             ? permission::in_read_only_group
             : permission::by_channel(res, of_channel.silenced);
  }
};

waiting<result<std::vector<write_case>>>
read_write_cases(node_call& call, const std::string& uid,
                 std::vector<channel_key> channels) {
  std::vector<write_case> res;
  std::vector<fetch_sender_facts> queries;
  for (auto& x : channels) {
    std::string person{permission::person_to_ask({uid}, x.type, x.id)};
    queries.push_back({x, uid, {}});
    if (!person.empty())
      queries.push_back({{channel_type::person, person}, uid, {}});
    res.push_back({std::move(x), std::move(person)});
  }
  const auto found = co_await call.read_each(std::move(queries));
  if (!found)
    co_return found.error();
  auto next = found->begin();
  for (auto& x : res) {
    x.of_channel = *next++;
    if (!x.person.empty())
      x.of_person = *next++;
  }
  co_return res;
}

/// Lists do not apply to a system account, and every user may write to one.
waiting<result<std::vector<ruling>>>
excuse_system_accounts(node_call& call, const std::string& uid,
                       std::vector<write_case> all,
                       const option_values& options) {
  std::vector<fetch_sender_facts> queries;
  queries.reserve(all.size() + 1);
  for (const auto& x : all)
    queries.push_back({system_accounts::kept_in(), x.person, {}});
  queries.push_back({system_accounts::kept_in(), uid, {}});
  const auto found = co_await call.read_each(std::move(queries));
  if (!found)
    co_return found.error();
  const permission::sender who{
    uid, false, found->back().lists.allowed || uid == well_known::system_uid};
  std::vector<ruling> res;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if ((*found)[i].lists.allowed || all[i].person == well_known::system_uid)
      all[i].person.clear();
    res.push_back(all[i].verdict(who, options));
  }
  co_return res;
}

waiting<result<std::vector<ruling>>>
rule_on_writes(node_call& call, std::string uid,
               std::vector<channel_key> channels, const option_values& options,
               bool counts_blocks) {
  const auto ban = co_await rule_on_bans(call, uid);
  if (ban == errc::banned || ban == errc::send_banned)
    co_return std::vector<ruling>(channels.size(), ban);
  if (ban != errc::none)
    co_return ban.error;
  auto all = co_await read_write_cases(call, uid, std::move(channels));
  if (!all)
    co_return all.error();
  for (auto& x : *all)
    x.of_person.lists.denied &= counts_blocks;
  // A user who passes does not wait for the Raft group of the system accounts.
  if (std::ranges::all_of(*all, [&](const write_case& x) {
        return x.verdict({uid}, options) == errc::none;
      }))
    co_return std::vector<ruling>(all->size());
  co_return co_await excuse_system_accounts(call, uid, *std::move(all),
                                            options);
}

} // namespace

waiting<ruling> rule_on_bans(node_call& call, std::string uid) {
  fetch_user query{std::move(uid), -1, {}};
  const auto user = co_await call.read(std::move(query));
  co_return user ? permission::of_user(user->channel_flags)
                 : ruling{user.error()};
}

waiting<errc> check_bans(node_call& call, std::string uid) {
  const auto res = co_await rule_on_bans(call, std::move(uid));
  co_return res.error;
}

waiting<result<std::vector<ruling>>>
may_write(node_call& call, std::string uid, std::vector<channel_key> channels,
          const option_values& options) {
  return rule_on_writes(call, std::move(uid), std::move(channels), options,
                        true);
}

waiting<result<std::vector<ruling>>>
may_write_unless_blocked(node_call& call, std::string uid,
                         std::vector<channel_key> channels,
                         const option_values& options) {
  return rule_on_writes(call, std::move(uid), std::move(channels), options,
                        false);
}

waiting<result<ruling>> may_upload(node_call& call, std::string uid,
                                   channel_key channel,
                                   const option_values& options) {
  // An allow list must not keep its owner from uploading a profile picture.
  if (channel == files_channel_of({channel_type::person, uid})) {
    const auto ban = co_await rule_on_bans(call, std::move(uid));
    if (ban == errc::none || ban == errc::banned || ban == errc::send_banned)
      co_return ban;
    co_return errc{ban.error};
  }
  std::vector<channel_key> one{std::move(channel)};
  const auto found
    = co_await may_write(call, std::move(uid), std::move(one), options);
  if (!found)
    co_return found.error();
  co_return found->front();
}

} // namespace jindou::actors
