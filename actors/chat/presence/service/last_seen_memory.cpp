#include "actors/chat/presence/service/last_seen_memory.hpp"

#include <algorithm>

namespace jindou::actors::watching {

void last_seen_memory::note(const keyed::last_seen_row& x,
                            std::int64_t now_ms) {
  auto& user = users_[x.uid];
  user.offline_s = x.offline_s;
  user.forget_ms = now_ms + kept_ms;
}

std::int64_t last_seen_memory::offline_s_of(std::string_view uid) const {
  const auto found = users_.find(uid);
  return found == users_.end() ? 0 : found->second.offline_s;
}

std::vector<keyed::last_seen_row>
last_seen_memory::due(std::int64_t now_ms,
                      const std::function<bool(std::string_view)>& leads) {
  std::erase_if(users_, [now_ms](const auto& x) {
    return std::max(x.second.forget_ms, x.second.next_write_ms) <= now_ms;
  });
  std::vector<keyed::last_seen_row> res;
  for (const auto& [uid, x] : users_)
    if (x.offline_s != x.written_s && x.next_write_ms <= now_ms && leads(uid))
      res.push_back({uid, x.offline_s});
  return res;
}

void last_seen_memory::written(const keyed::last_seen_row& x,
                               std::int64_t now_ms) {
  if (const auto found = users_.find(x.uid); found != users_.end()) {
    found->second.written_s = x.offline_s;
    found->second.next_write_ms = now_ms + write_interval_ms;
  }
}

void last_seen_memory::end_intervals() {
  for (auto& [uid, x] : users_)
    x.next_write_ms = INT64_MIN;
}

} // namespace jindou::actors::watching
