#include "actors/chat/groups/sanctions.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/groups/fetch_sanctions.hpp"

#include <algorithm>
#include <span>
#include <utility>

namespace jindou::actors {

waiting<result<std::vector<std::string>>>
read_prevented_users(node_call& call, channel_key group,
                     std::vector<std::string> uids, policy::occasion when) {
  std::vector<std::string> res;
  if (group.type != channel_type::group)
    co_return res;
  std::ranges::sort(uids);
  uids.erase(std::ranges::unique(uids).begin(), uids.end());
  for (std::span left{uids}; !left.empty();) {
    const auto some
      = left.first(std::min(left.size(), fetch_sanctions::uids_max));
    left = left.subspan(some.size());
    fetch_sanctions query{group, {some.begin(), some.end()}};
    CO_TRY(found, co_await call.read(std::move(query)));
    for (auto& x : found)
      if (prevents(x.sanction, when) && (res.empty() || res.back() != x.uid))
        res.push_back(std::move(x.uid));
  }
  co_return res;
}

} // namespace jindou::actors
