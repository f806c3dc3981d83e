#pragma once

#include "messages/actors.hpp"
#include "messages/log/queries/data_owner.hpp"
#include "storage/state/applier/applier_options.hpp"

#include <atomic>
#include <cstddef>
#include <memory>
#include <string>
#include <vector>

namespace jindou::app {

/// Chooses the applier for a query (ADR 19). Thread-safe, and so are its
/// copies.
class applier_router {
public:
  /// Shape: `all` is not empty, and is in the order of the appliers' numbers.
  applier_router(std::vector<applier_actor> all,
                 std::shared_ptr<const storage::group_map> groups);

  const std::vector<applier_actor>& all() const {
    return all_;
  }

  const applier_actor& of_group(group_id group) const;
  const applier_actor& of_owner(data_owner owner) const;

  /// A query goes to the applier of the groups that it reads, so it keeps its
  /// place among their entries and notifications. If they belong to several
  /// appliers, all appliers take turns.
  void ask(look_up_ptr query) const;

private:
  const applier_actor& of_owner(const data_owners& owners) const;

  std::vector<applier_actor> all_;
  std::shared_ptr<const storage::group_map> groups_;
  std::shared_ptr<std::atomic<std::size_t>> turn_
    = std::make_shared<std::atomic<std::size_t>>();
};

/// Returns the name of an applier in the shell and in the metrics. The first is
/// `applier` on every node, and the next is `applier-2`.
std::string applier_name(std::size_t number);

} // namespace jindou::app
