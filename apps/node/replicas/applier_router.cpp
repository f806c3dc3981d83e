#include "apps/node/replicas/applier_router.hpp"

#include "messages/catalog/look_up.hpp"
#include "messages/scheduling/parallel_parts.hpp"

#include <caf/send.hpp>

#include <algorithm>
#include <utility>
#include <variant>

namespace jindou::app {

applier_router::applier_router(std::vector<applier_actor> all,
                               std::shared_ptr<const storage::group_map> groups)
    : all_(std::move(all)), groups_(std::move(groups)) {
  // nop
}

const applier_actor& applier_router::of_group(group_id group) const {
  return all_[applier_of_group(group, all_.size())];
}

const applier_actor& applier_router::of_owner(data_owner owner) const {
  return of_group(owner.group_in(*groups_));
}

const applier_actor& applier_router::of_owner(const data_owners& owners) const {
  const auto is_first_ones
    = [&](data_owner x) { return &of_owner(x) == &of_owner(owners.front()); };
  if (!owners.empty() && std::ranges::all_of(owners, is_first_ones))
    return of_owner(owners.front());
  return all_[turn_->fetch_add(1, std::memory_order_relaxed) % all_.size()];
}

void applier_router::ask(look_up_ptr query) const {
  const auto choose = [this](const auto& x) { return &of_owner(owner_of(x)); };
  const auto* to
    = all_.size() == 1 ? all_.data() : std::visit(choose, query->what);
  caf::anon_send(*to, std::move(query));
}

std::string applier_name(std::size_t number) {
  return number == 0 ? "applier" : "applier-" + std::to_string(number + 1);
}

} // namespace jindou::app
