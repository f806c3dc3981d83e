#pragma once

#include "actors/pools/user/user_options.hpp"
#include "actors/services/marks/mark_inlet.hpp"
#include "actors/services/notices/notice_service.hpp"
#include "actors/services/watching/watch_service.hpp"

#include <memory>

namespace jindou::app {

/// The services that send notices: of changed chats, and of presence.
class notice_services {
public:
  /// `restarted` is true unless this is the node's first start.
  notice_services(actors::node_port& node, actors::service_host& host,
                  const actors::notice_ports& ports,
                  const option_values& config, node_id self, bool restarted);

  /// Returns the listener that passes changes to both services.
  std::shared_ptr<chat_change_listener> changes() const;

  const std::shared_ptr<actors::watching::watch_inlet>& watches() const {
    return watches_;
  }

  /// Lets the user actors pass on logins, logouts, watch lists and marks.
  void attach(actors::user_services& to) const;

private:
  actors::notice_service changes_;
  std::shared_ptr<actors::mark_inlet> marks_;
  std::shared_ptr<actors::watching::watch_inlet> watches_;
};

} // namespace jindou::app
