#include "actors/pools/pusher/recent_revisions.hpp"

#include "messages/catalog/command.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

void recent_revisions::note(message_id id, shared_bytes record,
                            std::int64_t now_ms) {
  const std::lock_guard guard{mx_};
  auto& x = latest_[id];
  bytes_ = bytes_ - x.record.size() + record.size();
  x.record = std::move(record);
  ++x.changes;
  changes_.push_back({id, now_ms});
  forget_old(now_ms);
}

std::shared_ptr<const push_content>
recent_revisions::current(std::shared_ptr<const push_content> x,
                          std::int64_t now_ms) {
  if (empty_ || x->items.empty())
    return x;
  const std::lock_guard guard{mx_};
  forget_old(now_ms);
  if (std::ranges::none_of(x->items, [this](const push_item& item) {
        return latest_.contains(item.stored.body.message_id);
      }))
    return x;
  auto res = std::make_shared<push_content>(*x);
  res->items.clear();
  for (auto item : x->items) {
    if (auto i = latest_.find(item.stored.body.message_id);
        i != latest_.end()) {
      auto body = command::decode_append(i->second.record.span());
      if (!body)
        continue;
      item.stored.record = i->second.record;
      item.stored.body = *body;
    }
    res->items.push_back(std::move(item));
  }
  return res;
}

void recent_revisions::forget_old(std::int64_t now_ms) {
  while (!changes_.empty()
         && (changes_.front().at_ms + keep_ms <= now_ms
             || changes_.size() > changes_max || bytes_ > bytes_max)) {
    auto i = latest_.find(changes_.front().id);
    changes_.pop_front();
    if (--i->second.changes == 0) {
      bytes_ -= i->second.record.size();
      latest_.erase(i);
    }
  }
  empty_ = changes_.empty();
}

} // namespace jindou::actors
