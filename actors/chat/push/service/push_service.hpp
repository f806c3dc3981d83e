#pragma once

#include "actors/chat/push/service/push_feed.hpp"
#include "actors/services/log_feeds/feed_service.hpp"

#include <utility>

namespace jindou::actors::device_push {

/// The service `push`. After a restart, it continues from the stored positions.
class push_service final : public webhooks::feed_service {
public:
  push_service(service_context& context, webhooks::feed_services feeds,
               const push_parts& parts)
      : feed_service(context, std::move(feeds)),
        feed_(add<push_feed>(webhooks::hook::push,
                             push_services{parts, services()},
                             services().starts->at(webhooks::hook::push))) {
    // nop
  }

  push_feed& pushes() {
    return *feed_;
  }

private:
  push_feed* feed_;
};

} // namespace jindou::actors::device_push
