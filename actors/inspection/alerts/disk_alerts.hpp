#pragma once

#include "actors/inspection/alerts/alert_rules.hpp"

#include <cstdint>
#include <vector>

/// The alert about the free space on the disk of the store. Pure.
/// Units: bytes.
namespace jindou::actors::inspection {

/// Returns the free space below which the alert begins. The node rejects
/// messages below `free_min`, and `disk` is the size of the file system.
std::uint64_t disk_alert_threshold(std::uint64_t free_min, std::uint64_t disk);

/// Returns the alert if less than the threshold is `free`.
std::vector<alert> filling_disk(std::uint64_t free, std::uint64_t free_min,
                                std::uint64_t disk);

} // namespace jindou::actors::inspection
