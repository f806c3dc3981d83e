#include "actors/chat/marks/service/mark_steps.hpp"

#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

waiting<std::vector<mark_facts>> read_local_facts(node_call& call,
                                                  fetch_mark_facts query) {
  const auto has_lease = [&call](auto x) { return call.has_read_lease(x); };
  if (call.in_cluster() && !std::ranges::all_of(owner_of(query), has_lease))
    co_return std::vector<mark_facts>{};
  auto res = co_await call.read_local(std::move(query));
  co_return res ? *std::move(res) : std::vector<mark_facts>{};
}

marks_by_group changes_of_marks(const node_call& call, const std::string& uid,
                                std::span<const asked_mark> marks,
                                std::span<const mark_facts> facts,
                                metrics& counters) {
  marks_by_group res;
  for (std::size_t i = 0; i < facts.size(); ++i) {
    const auto& x = marks[i];
    auto own = conversation_mark_of(uid, x, facts[i]);
    auto shared = receipt_mark_of(uid, x, facts[i]);
    if (own || shared)
      counters.add(counter::marks);
    if (own)
      res[call.group_of(data_owner::user(uid))].conversations.push_back(
        *std::move(own));
    if (shared)
      res[call.group_of(data_owner::channel(x.channel))].receipts.push_back(
        *std::move(shared));
  }
  return res;
}

} // namespace jindou::actors
