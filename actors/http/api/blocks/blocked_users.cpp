#include "actors/http/api/blocks/blocked_users.hpp"

#include "actors/node_api/reads.hpp"

#include <algorithm>
#include <memory>
#include <utility>

namespace jindou::actors::http {

waiting<result<blocked_uids>> read_blocked(http_call& call, std::string uid) {
  if (!call.options.config->moderation.on)
    co_return blocked_uids{};
  if (call.blocked)
    co_return *call.blocked;
  channel_key own{channel_type::person, std::move(uid)};
  auto all = co_await read_members(call, std::move(own), command::list::deny);
  if (!all)
    co_return all.error();
  auto uids = std::make_shared<std::vector<std::string>>();
  for (auto& x : *all)
    uids->push_back(std::move(x.uid));
  co_return call.blocked.emplace(uids->empty() ? nullptr : std::move(uids));
}

waiting<result<void>>
omit_blocked_reactions(http_call& call,
                       std::vector<keyed::reaction_row>& rows) {
  if (rows.empty() || !call.caller.is_user())
    co_return result<void>{};
  const auto found = co_await read_blocked(call, call.caller.user().uid);
  if (!found)
    co_return found.error();
  if (const auto& uids = *found)
    std::erase_if(rows, [&uids](const keyed::reaction_row& x) {
      return std::ranges::binary_search(*uids, x.uid);
    });
  co_return result<void>{};
}

} // namespace jindou::actors::http
