#include "actors/chat/reminders/service/known_replies.hpp"

#include "actors/chat/push/service/receivers/reply_receivers.hpp"

#include <cstddef>
#include <cstdlib>
#include <utility>

namespace jindou::actors::reminders {

namespace {

/// For this long, the sender of a recalled message can still count as a writer.
constexpr std::int64_t known_reply_ms = 1'000;

constexpr std::size_t known_replies_max = 1'000;

} // namespace

waiting<void> known_replies::complete(node_call& call, device_push::arrival& x,
                                      std::int64_t now_ms) {
  if (!x.is_group_reply)
    co_return;
  if (std::abs(now_ms - since_ms_) > known_reply_ms) {
    all_.clear();
    since_ms_ = now_ms;
  }
  const auto id = x.push.message->id;
  if (const auto known = all_.find(id); known != all_.end())
    co_return device_push::take_receivers(known->second, x);
  fetch_reply_receivers query{x.push.message->channel, x.push.message->seq};
  auto found = co_await call.read(std::move(query));
  if (!found)
    co_return;
  if (all_.size() < known_replies_max)
    all_.insert_or_assign(id, *found);
  device_push::take_receivers(*std::move(found), x);
}

} // namespace jindou::actors::reminders
