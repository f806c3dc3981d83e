#pragma once

#include "messages/options.hpp"

namespace jindou::test {

/// Changes options in a test, as a reload by SIGHUP does. The change takes
/// effect at the end of the statement: `edit(config)->rates.user_burst = 3;`.
class edit {
public:
  explicit edit(shared_options& config) : config_(config), draft_(*config) {
    // nop
  }

  edit(const edit&) = delete;

  ~edit() {
    config_.replace(draft_);
  }

  option_values* operator->() {
    return &draft_;
  }

private:
  shared_options& config_;
  option_values draft_;
};

} // namespace jindou::test
