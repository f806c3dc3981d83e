#include "actors/chat/groups/succession.hpp"

#include "actors/chat/groups/social_reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "messages/chat/groups/succession.hpp"

#include <algorithm>
#include <span>
#include <utility>

namespace jindou::actors {

namespace {

/// The first candidate usually wins, so the others are read in small steps.
constexpr std::size_t candidates_at_once = 20;

waiting<result<std::string>>
choose_successor(node_call& call, std::vector<successor_candidate> all) {
  successor_choice choice;
  for (std::span left{all}; !left.empty() && !choice.is_final();) {
    const auto some = left.first(std::min(left.size(), candidates_at_once));
    left = left.subspan(some.size());
    std::vector<fetch_user> queries(some.size());
    for (std::size_t i = 0; i < some.size(); ++i) {
      queries[i].uid = some[i].uid;
      queries[i].with_revocation = true;
    }
    const auto users = co_await call.read_all(std::move(queries));
    for (std::size_t i = 0; i < some.size() && !choice.is_final(); ++i) {
      CO_TRY(users[i]);
      choice.consider(some[i], *users[i]);
    }
  }
  co_return choice.uid();
}

} // namespace

waiting<result<void>>
prepare_succession(node_call& call, channel_key channel,
                   const std::vector<command::any>& commands) {
  if (channel.type != channel_type::group)
    co_return result<void>{};
  const member_departure departure{commands};
  if (departure.empty())
    co_return result<void>{};
  CO_TRY(roles, co_await read_roles(call, channel));
  const auto owner = std::ranges::find(roles, keyed::member_role::owner,
                                       &keyed::role_row::role);
  if (owner == roles.end() || !departure.removes(owner->uid))
    co_return result<void>{};
  call.catch_up_ahead();
  fetch_successors query{channel, {}};
  CO_TRY(members, co_await call.read(std::move(query)));
  if (members.empty())
    co_return result<void>{};
  CO_TRY(uid, co_await choose_successor(call,
                                        departure.left_of(std::move(members))));
  if (uid.empty())
    co_return result<void>{};
  const auto put = keyed::put_row(keyed::successor_row{channel, uid});
  CO_TRY(co_await call.apply(data_owner::channel(channel), put));
  co_return result<void>{};
}

} // namespace jindou::actors
