#include "storage/backup/log/entry_queue.hpp"

#include <utility>

namespace jindou::storage::backup_log {

void entry_queue::add(entry_run x) {
  auto size = sizeof(x);
  for (const auto& rec : x.records)
    size += sizeof(rec) + rec.size();
  std::vector<entry_run> dropped; // It is freed outside the lock.
  const std::lock_guard lock{mutex_};
  if (bytes_ + size > bytes_max) {
    dropped.swap(runs_);
    bytes_ = 0;
  }
  runs_.push_back(std::move(x));
  bytes_ += size;
  ++added_;
}

entry_queue::taken entry_queue::take() {
  const std::lock_guard lock{mutex_};
  bytes_ = 0;
  return {std::exchange(runs_, {}), added_};
}

entry_queue::ticket entry_queue::hurry() {
  const std::lock_guard lock{mutex_};
  return awaited_ = added_.load();
}

} // namespace jindou::storage::backup_log
