#include "actors/chat/users/api/blocks/blocked_users.hpp"

#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"

#include <memory>
#include <utility>

namespace jindou::actors::http {

waiting<result<blocked_uids>> read_blocked(http_call& call, std::string uid) {
  if (!call.options.config->moderation.on)
    co_return blocked_uids{};
  if (call.blocked)
    co_return *call.blocked;
  channel_key own{channel_type::person, std::move(uid)};
  CO_TRY(all, co_await read_members(call, std::move(own), command::list::deny));
  auto uids = std::make_shared<std::vector<std::string>>();
  for (auto& x : all)
    uids->push_back(std::move(x.uid));
  co_return call.blocked.emplace(uids->empty() ? nullptr : std::move(uids));
}

} // namespace jindou::actors::http
