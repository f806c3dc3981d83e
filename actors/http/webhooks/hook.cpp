#include "actors/http/webhooks/hook.hpp"

#include "actors/log.hpp"

namespace jindou::actors::webhooks {

void report_exception(const std::exception& e) {
  log().error("[webhook-threw] a webhook task threw an exception: {}",
              e.what());
}

} // namespace jindou::actors::webhooks
