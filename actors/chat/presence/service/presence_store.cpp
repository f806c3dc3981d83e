#include "actors/chat/presence/service/presence_store.hpp"

#include "actors/chat/presence/service/user_presence.hpp"
#include "messages/catalog/command.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

namespace jindou::actors::watching {

waiting<std::vector<presence_facts>>
read_presence_facts(node_call& call, std::vector<presence_question> all) {
  std::vector<presence_facts> res;
  res.reserve(all.size());
  auto error = errc::none;
  while (res.size() < all.size() && error == errc::none) {
    const auto count
      = std::min(all.size() - res.size(), fetch_presence::questions_max);
    fetch_presence query;
    std::ranges::move(std::span{all}.subspan(res.size(), count),
                      std::back_inserter(query.questions));
    const auto found = co_await call.read(std::move(query));
    if (found)
      res.insert(res.end(), found->begin(), found->end());
    else
      error = found.error();
  }
  res.resize(all.size(), presence_facts{error});
  co_return res;
}

waiting<result<void>> store_last_seen(node_call& call,
                                      std::vector<keyed::last_seen_row> rows,
                                      std::int64_t now_s) {
  std::vector<presence_question> questions;
  questions.reserve(rows.size());
  for (const auto& x : rows)
    questions.push_back({.uid = x.uid, .with_times = true});
  const auto facts = co_await read_presence_facts(call, std::move(questions));
  std::map<group_id, std::vector<command::any>> by_group;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (facts[i].error != errc::none)
      co_return facts[i].error;
    const user_presence remembered{.offline_s = rows[i].offline_s};
    if (with_stored_time(remembered, facts[i], now_s).offline_s
        != facts[i].offline_s)
      by_group[call.group_of(data_owner::user(rows[i].uid))].emplace_back(
        keyed::put_row(rows[i]));
  }
  proposal_list proposals;
  for (const auto& [group, commands] : by_group)
    for (const auto& x : commands)
      proposals.add(data_owner::group(group), x);
  co_return first_error(co_await call.propose_all(std::move(proposals)));
}

} // namespace jindou::actors::watching
