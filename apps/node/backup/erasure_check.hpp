#pragma once

#include "storage/store_health.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace jindou::app {

/// Returns the check for `backup_parts::is_erased`.
std::function<bool(std::int64_t)>
erasure_check(const std::string& data_dir,
              std::shared_ptr<const storage::store_health> health);

} // namespace jindou::app
