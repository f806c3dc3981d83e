#include "actors/sessions/watcher_outbox.hpp"

#include "actors/sessions/outbox.hpp"

#include <set>
#include <string_view>
#include <utility>

namespace jindou::actors {

watcher_outbox::outcome watcher_outbox::push(const watched_frames& x,
                                             std::size_t weight_max) {
  const outcome res{
    .wakes = waiting_.empty() && !is_held_,
    .has_skipped
    = !waiting_.empty()
      && (weight_ + x.frames.size() > weight_max
          || (is_held_ && x.made_ms - waiting_.front().made_ms > lag_ms_max))};
  if (res.has_skipped)
    skip(x.made_ms);
  keep(x);
  return res;
}

void watcher_outbox::take(std::vector<shared_bytes>& to) {
  for (auto& x : waiting_)
    to.push_back(std::move(x.frames));
  waiting_.clear();
  weight_ = 0;
  is_held_ = false;
}

void watcher_outbox::keep(watched_frames x) {
  weight_ += x.frames.size() + outbox::block_cost;
  waiting_.push_back(std::move(x));
}

/// A notice stays a block of its chat, so it also survives the next skip.
void watcher_outbox::skip(std::int64_t now_ms) {
  const auto dropped = std::exchange(waiting_, {});
  weight_ = 0;
  std::set<std::string_view> notices;
  for (const auto& x : dropped)
    if (x.skip_notice.size() > 0
        && notices.insert(as_text(x.skip_notice.span())).second)
      keep({.frames = x.skip_notice,
            .skip_notice = x.skip_notice,
            .made_ms = now_ms});
}

} // namespace jindou::actors
