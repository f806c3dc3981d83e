#include "apps/node/backup/log/log_inlet.hpp"

#include "actors/services/service_table.hpp"
#include "apps/node/backup/backup_state.hpp"
#include "messages/system/time.hpp"

#include <algorithm>
#include <utility>

namespace jindou::app {

namespace {

/// A file's time is that of its last write, which precedes its arrival.
constexpr std::uint64_t arrival_delay_ms_max = 60'000;

void search_files_since(log_inlet::new_files& x, std::uint64_t time_ms) {
  x.unlisted_since_ms
    = std::min(x.unlisted_since_ms.value_or(time_ms), time_ms);
}

} // namespace

std::shared_ptr<log_inlet> log_inlet::for_node(const option_values& x) {
  return actors::runs::with_backup_log(x) ? std::make_shared<log_inlet>()
                                          : nullptr;
}

void log_inlet::add_committed(const apply_order& x) const {
  storage::backup_log::entry_run run{x.group, x.first, machine_clock_ms(), {}};
  run.records.reserve(x.items.size());
  for (const auto& item : x.items)
    run.records.push_back(item.record);
  if (!run.records.empty())
    entries_->add(std::move(run));
}

void log_inlet::add_file(const std::string& key) {
  const auto x = files_.lock();
  if (x->keys.size() < waiting_files_max)
    x->keys.push_back(key);
  else
    search_files_since(*x, machine_clock_ms() - arrival_delay_ms_max);
}

void log_inlet::add_files_since(std::uint64_t time_ms) {
  search_files_since(*files_.lock(), time_ms);
}

bool log_inlet::has_files() const {
  return !files_.lock()->empty();
}

log_inlet::new_files log_inlet::take_files() {
  return std::exchange(*files_.lock(), {});
}

std::function<void(const apply_order&)>
observer_for(std::shared_ptr<log_inlet> x) {
  if (!x)
    return nullptr;
  return std::bind_front(&log_inlet::add_committed, std::move(x));
}

std::shared_ptr<storage::backup_log::entry_queue>
entries_of(const std::shared_ptr<log_inlet>& x) {
  return x ? x->entries() : nullptr;
}

} // namespace jindou::app
