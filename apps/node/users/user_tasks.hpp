#pragma once

#include "messages/basics/ids.hpp"
#include "messages/users/user_export.hpp"
#include "storage/error.hpp"

#include <cstddef>
#include <memory>
#include <vector>

namespace jindou::app {

struct user_task_options;

/// The two threads that erase and export users. Each has its own read-only
/// connection, so neither blocks the applier. Any thread may call it.
class user_tasks {
public:
  static storage::result<std::unique_ptr<user_tasks>>
  start(user_task_options options);

  /// Waits for the current steps. Exports that wait get an error.
  virtual ~user_tasks() = default;

  /// Returns the nodes that must confirm an erasure.
  virtual std::vector<node_id> members() const = 0;

  /// Returns the number of unfinished erasures in the cluster.
  virtual std::size_t running_erasures() const = 0;
};

} // namespace jindou::app
