#pragma once

#include "actors/pools/user/user_options.hpp"
#include "actors/services/watching/watch_inlet.hpp"

#include <memory>

namespace jindou::app {

/// The ways into the services for marks and for watching. Both are null if the
/// client API is off.
struct notice_inlets {
  /// Lets the user actors pass on logins, logouts, watch lists and marks.
  void attach(actors::user_services& to) const;

  std::shared_ptr<actors::mark_port> marks;
  std::shared_ptr<actors::watching::watch_inlet> watches;
};

} // namespace jindou::app
