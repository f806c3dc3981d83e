#pragma once

#include "messages/options.hpp"
#include "storage/error.hpp"
#include "storage/store_health.hpp"

#include <cstdint>
#include <memory>

namespace jindou::app {

/// Keeps the backup log from filling a disk. The functions block.
struct log_space {
  shared_options config;
  std::shared_ptr<const storage::store_health> health;

  /// On the disk of the store, entries have space as long as messages have.
  /// Errors: `fault::full`.
  storage::result<void> check_for_entries() const;

  /// Errors: `fault::full`.
  storage::result<void> check_for_copy(std::uint64_t bytes) const;

  /// True if the node rejects messages, and only the log can still make space.
  bool must_yield_to_messages() const;
};

} // namespace jindou::app
