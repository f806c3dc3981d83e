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
  // Most reloads come from log rotation and change nothing. Reuse an equal
  // snapshot, so that they do not use more memory.
  for (auto& known : snapshots_->all)
    if (known == fresh)
      return snapshots_->current.store(&known);
  snapshots_->current.store(&snapshots_->all.emplace_front(fresh));
}

} // namespace jindou
