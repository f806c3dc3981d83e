#include "actors/inspection/alerts/disk_alerts.hpp"

#include "actors/inspection/alerts/alert_table.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

namespace jindou::actors::inspection {

std::uint64_t disk_alert_threshold(std::uint64_t free_min, std::uint64_t disk) {
  // A tenth of a large disk is no reason to act. This is the space for about
  // 20 million messages of 500 bytes.
  constexpr std::uint64_t margin_max = std::uint64_t{10} << 30;
  return free_min + std::min(disk / 10, margin_max);
}

std::vector<alert> filling_disk(std::uint64_t free, std::uint64_t free_min,
                                std::uint64_t disk) {
  const auto threshold = disk_alert_threshold(free_min, disk);
  if (free >= threshold)
    return {};
  return {{alert_rows::disk_filling.name, "store",
           fmt::format("the disk of the store has {} MiB free (threshold: {} "
                       "MiB). The node rejects messages below {} MiB",
                       free >> 20, threshold >> 20, free_min >> 20)}};
}

std::vector<alert> failed_backup_command(const std::string& fault) {
  if (fault.empty())
    return {};
  return {{alert_rows::backup_command_failed.name, "backup", fault}};
}

} // namespace jindou::actors::inspection
