#include "actors/chat/push/service/receivers/reply_receivers.hpp"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

namespace jindou::actors::device_push {

void take_receivers(reply_receivers found, arrival& to) {
  if (found.is_quiet) {
    // The payload of a press can claim mentions too.
    auto message = std::make_shared<push_message>(*to.push.message);
    message->mentions_all = false;
    to.push.message = std::move(message);
    to.mentions.clear();
    to.is_quiet = true;
  }
  for (auto& uid : found.uids)
    if (std::ranges::count(to.mentions, uid) == 0)
      to.mentions.push_back(std::move(uid));
}

waiting<void> add_reply_receivers(node_call& call, std::span<arrival> all) {
  std::vector<arrival*> replies;
  std::vector<fetch_reply_receivers> queries;
  for (auto& x : all)
    if (x.is_group_reply) {
      replies.push_back(&x);
      queries.push_back({x.push.message->channel, x.push.message->seq});
    }
  if (replies.empty())
    co_return;
  auto found = co_await call.read_all(std::move(queries));
  for (std::size_t i = 0; i < replies.size(); ++i)
    if (found[i])
      take_receivers(*std::move(found[i]), *replies[i]);
}

} // namespace jindou::actors::device_push
