#include "actors/node_api/access/policy_reads.hpp"

#include "actors/basics/control_state/system_accounts.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"

#include <cstddef>
#include <utility>
#include <vector>

namespace jindou::actors {

namespace {

namespace fact = policy::fact;

/// The system accounts are the allow list of one channel.
bool is_system_account(std::string_view uid, const member_facts& in_list) {
  return in_list.allowed || uid == well_known::system_uid;
}

void add_fact_queries(std::vector<fetch_member_facts>& to, const access_case& x,
                      unsigned needs) {
  const std::string peer{policy::peer_of(x.chat, x.uid)};
  if ((needs & fact::member) != 0)
    to.push_back({x.chat, x.uid, {}});
  if ((needs & fact::peer) != 0)
    to.push_back({{channel_type::person, peer}, x.uid, {}});
  if ((needs & fact::accounts) != 0)
    to.push_back({system_accounts::kept_in(), peer, {}});
}

/// Reads the `needs` of each case, with one query for each Raft group.
waiting<errc> read_chat_facts(node_call& call, std::span<access_case> all,
                              std::vector<unsigned> needs, bool with_accounts) {
  std::vector<fetch_member_facts> queries;
  for (std::size_t i = 0; i < all.size(); ++i)
    add_fact_queries(queries, all[i], needs[i]);
  if (with_accounts)
    queries.push_back({system_accounts::kept_in(), all.front().uid, {}});
  CO_TRY(found, co_await call.read_each(std::move(queries)));
  auto next = found.begin();
  for (std::size_t i = 0; i < all.size(); ++i) {
    auto& [uid, chat, to] = all[i];
    if ((needs[i] & fact::member) != 0)
      all[i].add(*next++);
    if ((needs[i] & fact::peer) != 0) {
      const auto& lists = *next++;
      to.peer = {lists.denied, lists.allowed, lists.allows_some};
      to.peer.allows_strangers
        = (lists.flags & command::channel_flags::allow_stranger) != 0;
    }
    if ((needs[i] & fact::accounts) != 0) {
      to.is_system = is_system_account(uid, found.back());
      to.peer_is_system
        = is_system_account(policy::peer_of(chat, uid), *next++);
    }
    to.known |= needs[i];
  }
  co_return errc::none;
}

waiting<errc> read_user_flags(node_call& call, std::span<access_case> all) {
  fetch_user query{all.front().uid, -1, {}};
  CO_TRY(user, co_await call.read(std::move(query)));
  for (auto& x : all) {
    x.facts.user_flags = user.channel_flags;
    x.facts.known |= fact::bans;
  }
  co_return errc::none;
}

} // namespace

waiting<errc> read_needed_facts(node_call& call, std::span<access_case> all,
                                std::span<const policy::action> actions,
                                const option_values& options) {
  for (;;) {
    std::vector<unsigned> needs(all.size());
    unsigned any = 0;
    for (std::size_t i = 0; i < all.size(); ++i)
      for (const auto what : actions)
        any |= needs[i] |= all[i].decide(what, options).needs;
    if (any == 0)
      co_return errc::none;
    auto work = (any & fact::bans) != 0
                  ? read_user_flags(call, all)
                  : read_chat_facts(call, all, std::move(needs),
                                    (any & fact::accounts) != 0);
    if (const auto e = co_await std::move(work); e != errc::none)
      co_return e;
  }
}

waiting<result<policy::decision>> ask_policy(node_call& call, access_case& x,
                                             policy::action what,
                                             const option_values& options) {
  const std::span one{&x, 1};
  const auto e
    = co_await read_needed_facts(call, one, std::span{&what, 1}, options);
  if (e != errc::none)
    co_return e;
  co_return x.decide(what, options);
}

waiting<ruling> rule_on_bans(node_call& call, std::string uid) {
  access_case x{std::move(uid), {}};
  const auto e = co_await read_user_flags(call, std::span{&x, 1});
  co_return e == errc::none ? policy::of_bans(x.facts.user_flags) : ruling{e};
}

} // namespace jindou::actors
