#include "actors/services/supervision/service_handle.hpp"

#include "messages/actors.hpp"
#include "messages/metrics/counter.hpp"

#include <caf/actor_cast.hpp>
#include <caf/send.hpp>

#include <memory>

namespace jindou::actors {

bool send_to_service(service_status& to, service_request x) {
  const auto state = to.state.load();
  const auto actor = caf::actor_cast<service_actor>(to.actor);
  if (!actor || state == service_state::stopped)
    return false;
  // An empty mailbox takes any request, so that a large one cannot starve.
  const auto before = to.queued.fetch_add(x.weight);
  if ((before != 0 && before + x.weight > to.row.mailbox_max)
      || (!x.waits && state != service_state::running)) {
    to.queued -= x.weight;
    to.stats->add(counter::service_requests_rejected);
    return false;
  }
  caf::anon_send(actor, std::make_shared<service_request>(std::move(x)));
  return true;
}

} // namespace jindou::actors
