#include "apps/node/wiring/files/bucket_uploads.hpp"

#include "messages/chat/files/file_tables.hpp"

#include <algorithm>

namespace jindou::app {

bucket_uploads::bucket_uploads(std::shared_ptr<upload_notes> notes,
                               lookup_fun lookup,
                               std::function<clock::time_point()> now)
    : notes_(std::move(notes)),
      lookup_(std::move(lookup)),
      now_(std::move(now)) {
  // nop
}

void bucket_uploads::add(const std::string& key, std::uint64_t bytes) {
  const std::lock_guard lock{mutex_};
  if (const auto now = now_(); all_.size() < count_max)
    all_.try_emplace(key, upload{bytes, now, now});
}

void bucket_uploads::forget(const std::string& key) {
  const std::lock_guard lock{mutex_};
  all_.erase(key);
}

bool bucket_uploads::is_empty() const {
  const std::lock_guard lock{mutex_};
  return all_.empty();
}

void bucket_uploads::look(bool is_last) {
  const auto began = now_();
  for (const auto& key : due_keys(is_last ? clock::time_point::max() : began)) {
    if (now_() - began > look_time)
      return;
    const auto found = lookup_(key);
    if (!found) // The bucket is down. The next call tries again.
      return;
    note(key, *found);
  }
}

std::vector<std::string>
bucket_uploads::due_keys(clock::time_point until) const {
  const std::lock_guard lock{mutex_};
  std::multimap<clock::time_point, const std::string*, std::greater<>> due;
  for (const auto& [key, x] : all_)
    if (x.next_look <= until)
      due.emplace(x.announced, &key);
  std::vector<std::string> res;
  res.reserve(due.size());
  for (const auto& x : due)
    res.push_back(*x.second);
  return res;
}

void bucket_uploads::note(const std::string& key, const stored_file& found) {
  constexpr std::chrono::milliseconds upload_time{
    keyed::file_hold_row::upload_ms_max};
  std::unique_lock lock{mutex_};
  const auto i = all_.find(key);
  if (i == all_.end())
    return;
  const auto bytes = i->second.bytes;
  // Some stores ignore the signed size. Such a file is not the announced one.
  const auto has_arrived = found.exists && !found.differs_from(bytes);
  const auto now = now_();
  const auto age = now - i->second.announced;
  i->second.next_look = now + age;
  if (has_arrived || age > upload_time)
    all_.erase(i);
  lock.unlock();
  if (has_arrived)
    notes_->forget(key);
  else
    notes_->await(key, bytes);
}

} // namespace jindou::app
