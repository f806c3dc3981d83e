#include "storage/backup/log/log_pruning.hpp"

#include "storage/backup/log/history/history_lock.hpp"
#include "storage/backup/log/log_folder.hpp"
#include "storage/plain_file.hpp"

#include <algorithm>
#include <cstdint>
#include <filesystem>

namespace jindou::storage::backup_log {

namespace {

result<void> remove_unless_written(const history_folder& x) {
  const auto lock = history_lock::take(x.path());
  std::error_code code;
  if (lock)
    std::filesystem::remove_all(x.path(), code);
  if (code)
    return system_error(code.value(), "remove " + x.path());
  return {};
}

bool was_written_within(const std::string& path, std::chrono::seconds time) {
  std::error_code code;
  const auto written = std::filesystem::last_write_time(path, code);
  const auto now = std::filesystem::file_time_type::clock::now();
  return !code && written <= now && written > now - time;
}

/// Returns the highest number if no segment is needed.
std::uint64_t first_kept_segment(const history_folder& x,
                                 const std::vector<log_start>& bases,
                                 std::chrono::seconds grace) {
  auto res = UINT64_MAX;
  for (const auto& base : bases)
    if (base.history == x.id())
      res = std::min(res, base.segment);
  for (const auto number : x.segments())
    if (was_written_within(x.segment_path(number), grace))
      res = std::min(res, number);
  return res;
}

} // namespace

bool has_other_writer(const std::string& log_folder, const std::string& own) {
  return std::ranges::any_of(histories_in(log_folder), [&](const auto& x) {
    if (x.id() == own)
      return false;
    const auto lock = history_lock::take(x.path());
    return !lock && lock.error().what == fault::locked;
  });
}

result<void> prune_log(const std::string& log_folder,
                       const std::vector<log_start>& bases,
                       const std::string& own, std::chrono::seconds grace) {
  result<void> res;
  for (const auto& x : histories_in(log_folder)) {
    const auto all = x.segments();
    auto first = first_kept_segment(x, bases, grace);
    if (x.id() == own && !all.empty())
      first = std::min(first, all.back());
    // A folder without segments can be one that its node is just creating.
    const auto is_unused
      = first == UINT64_MAX && x.id() != own
        && (!all.empty()
            || !was_written_within(x.path(), std::chrono::minutes{1}));
    if (auto done = is_unused ? remove_unless_written(x)
                              : x.remove_before(all.empty() ? 0 : first);
        !done)
      res = done;
  }
  return res;
}

result<void> remove_log(const std::string& log_folder) {
  result<void> res;
  for (const auto& x : histories_in(log_folder))
    if (auto done = remove_unless_written(x); !done)
      res = done;
  return res;
}

} // namespace jindou::storage::backup_log
