#pragma once

#include "actors/inspection/alerts/alert_rules.hpp"

#include <cstdint>
#include <string>
#include <vector>

/// The alerts that come before a loss: the disk of the store fills, or a backup
/// does not leave the disk. Pure.
/// Units: bytes.
namespace jindou::actors::inspection {

/// Returns the free space below which the alert begins. The node rejects
/// messages below `free_min`, and `disk` is the size of the file system.
std::uint64_t disk_alert_threshold(std::uint64_t free_min, std::uint64_t disk);

/// Returns the alert if less than the threshold is `free`.
std::vector<alert> filling_disk(std::uint64_t free, std::uint64_t free_min,
                                std::uint64_t disk);

/// Returns the alert about `backup.command` unless `fault` is empty.
std::vector<alert> failed_backup_command(const std::string& fault);

} // namespace jindou::actors::inspection
