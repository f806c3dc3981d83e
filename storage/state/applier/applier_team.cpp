#include "storage/state/applier/applier_team.hpp"

#include <caf/actor_cast.hpp>

#include <algorithm>
#include <utility>

namespace jindou::storage {

std::shared_ptr<applier_team> applier_team::make(const applier_options& options,
                                                 std::size_t size) {
  // The report also has the corrupt replicas, which a snapshot can bring back.
  auto last = std::ranges::max(*options.groups);
  for (const auto& x : options.report->replicas)
    last = std::max(last, x.row.group);
  auto res = std::make_shared<applier_team>(options, last + 1U, size);
  res->load->wake = [weak = std::weak_ptr{res}] {
    if (const auto team = weak.lock())
      for (std::size_t i = 0; i < team->size(); ++i)
        team->wake(i, atom::drained::value);
  };
  return res;
}

applier_team::applier_team(const applier_options& options, std::size_t groups,
                           std::size_t size)
    : replicas(groups, size, options.state.clean_bytes_max),
      schedule(groups, size, options.config->storage.cut_age,
               options.config->storage.fold_age),
      members_(size) {
  // nop
}

void applier_team::join(std::size_t number, caf::actor_addr applier) {
  const std::lock_guard guard{mutex_};
  members_[number] = std::move(applier);
}

applier_actor applier_team::member(std::size_t number) {
  const std::lock_guard guard{mutex_};
  return caf::actor_cast<applier_actor>(members_[number]);
}

} // namespace jindou::storage
