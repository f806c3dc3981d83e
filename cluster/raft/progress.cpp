#include "cluster/raft/progress.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/mutant.hpp"

#include <algorithm>

namespace jindou::raft {

std::size_t progress::allowance(const core_limits& max) const {
  if (window_.size() >= (probing_ ? 1 : max.window_appends_max))
    return 0;
  auto left = max.window_bytes_max;
  for (auto [last, bytes] : window_)
    left -= std::min(left, bytes);
  // Allow a full-size append or none. If each small acknowledgement allowed
  // another small append, the window would fill with tiny messages.
  auto whole = std::min(max.append_bytes_max, max.window_bytes_max);
  return left >= whole ? whole : 0;
}

bool progress::due(log_index commit) const {
  return lags_ || (!probing_ && sent_commit_ < std::min(commit, next_ - 1));
}

void progress::sent(std::size_t count, std::size_t bytes, log_index commit) {
  JINDOU_ASSERT(match_ < next_);
  auto last = next_ - 1 + count;
  sent_commit_ = std::min(commit, last);
  lags_ = false;
  if (count > 0)
    window_.emplace_back(last, bytes);
  if (!probing_)
    next_ = last + 1;
}

void progress::accepted(log_index index) {
  if (probing_ && index + 1 >= next_) {
    probing_ = false;
    window_.clear();
  }
  match_ = std::max(match_, index);
  next_ = std::max(next_, index + 1);
  std::erase_if(window_, [index](auto x) { return x.first <= index; });
}

void progress::rejected(log_index index, log_index guess) {
  auto awaited = probing_ ? index + 1 == next_ : index < next_;
  if (!awaited || index <= match_)
    return;
  next_ = std::clamp(guess + 1, match_ + 1, index);
  probe();
}

void progress::on_heartbeat(log_index match) {
  accepted(match);
  // The heartbeat can show a lag even if the peer has acknowledged all entries.
  // After a restart, a peer accepts no commit index until an append has
  // verified its log again.
  JINDOU_MUTANT_POINT("restart-unnoticed", match = match_);
  lags_ = match + 1 < next_;
}

void progress::probe() {
  probing_ = true;
  window_.clear();
}

} // namespace jindou::raft
