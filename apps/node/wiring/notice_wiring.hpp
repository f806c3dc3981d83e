#pragma once

#include "actors/chat/presence/service/watch_inlet.hpp"
#include "actors/pools/channel/channel_options.hpp"
#include "actors/pools/user/user_options.hpp"
#include "actors/services/notices/notice_service.hpp"

#include <memory>

namespace jindou::app {

/// The ways into the services for notices, marks and watching. They are empty
/// if the client API is off.
struct notice_inlets {
  /// Lets the user actors pass on logins, logouts, watch lists and marks.
  void attach(actors::user_services& to) const;

  /// Lets the channel actors and the other nodes report their watchers.
  void attach(actors::channel_services& to) const;

  actors::service_handle<actors::notice_service> notices;
  std::shared_ptr<actors::mark_port> marks;
  std::shared_ptr<actors::watching::watch_inlet> watches;
};

} // namespace jindou::app
