#include "apps/node/backup/command_plan.hpp"

#include <algorithm>
#include <utility>

namespace jindou::app {

namespace {

/// The wait after a failure doubles from the first value to the second.
constexpr std::int64_t command_retry_s_min = 60;
constexpr std::int64_t command_retry_s_max = 3'600;

} // namespace

bool command_plan::due(std::int64_t begun, std::int64_t now) const {
  // The last backup can lie in the future if the clock was ahead.
  if (begun > begun_ || begun_ > now)
    return true;
  // If the newest backup is lost, an older one must not become the newest copy.
  return begun == begun_ && !failure_.empty()
         && (now < ended_ || now - ended_ >= retry_s_);
}

void command_plan::ended(std::int64_t begun, std::int64_t now,
                         std::string failure) {
  begun_ = begun;
  ended_ = now;
  failure_ = std::move(failure);
  retry_s_ = failure_.empty() ? 0
                              : std::clamp(2 * retry_s_, command_retry_s_min,
                                           command_retry_s_max);
}

configs::environment backup_variables(configs::environment of_node,
                                      const std::string& dir) {
  std::erase_if(of_node, [](const auto& x) {
    const auto& name = x.first;
    return name.starts_with("JINDOU_") || name.starts_with("WK_")
           || name.starts_with("WATCHDOG_") || name == "NOTIFY_SOCKET"
           || name == "JOURNAL_STREAM";
  });
  of_node["BACKUP_DIR"] = dir;
  return of_node;
}

} // namespace jindou::app
