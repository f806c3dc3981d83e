#include "messages/options.hpp"

namespace jindou {

shared_options::shared_options() : shared_options(option_values{}) {
  // nop
}

shared_options::shared_options(const option_values& first)
    : snapshots_(std::make_shared<snapshots>()) {
  replace(first);
}

void shared_options::replace(const option_values& fresh) {
  // Most SIGHUPs come from the rotation of logs and change nothing.
  for (auto& known : snapshots_->all)
    if (known == fresh)
      return snapshots_->current.store(&known);
  snapshots_->current.store(&snapshots_->all.emplace_front(fresh));
}

} // namespace jindou
