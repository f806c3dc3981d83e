#include "actors/services/supervision/supervisor.hpp"

#include "actors/basics/log.hpp"
#include "actors/services/supervision/restart_pauses.hpp"
#include "actors/services/supervision/service_messages.hpp"
#include "messages/metrics/counter.hpp"

#include <caf/actor_cast.hpp>
#include <caf/actor_system.hpp>
#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <map>
#include <memory>

namespace jindou::actors {

namespace {

class supervisor_state {
public:
  static constexpr const char* name = "jindou.supervisor";

  explicit supervisor_state(supervisor_actor::pointer self) : self_(self) {
    // nop
  }

  void on_failure(const service_failure& x) {
    auto& status = *x.of;
    const auto now = self_->clock().now();
    const auto pause = pauses_[status.row.id].after_failure(now);
    status.note_error(x.cause);
    status.last_failure = now;
    status.stats->add(counter::service_failures);
    log().error("[service-failed] the background service {} has failed, and "
                "restarts in {} ms: {}",
                status.row.name, pause / std::chrono::milliseconds{1}, x.cause);
    if (const auto to = caf::actor_cast<service_actor>(status.actor))
      self_->delayed_send(to, pause,
                          std::make_shared<service_order>(
                            service_order{service_order::kind::start}));
  }

private:
  supervisor_actor::pointer self_;
  std::map<service_id, restart_pauses> pauses_;
};

/// The unused argument avoids a null reference in CAF (UBSan).
supervisor_actor::behavior_type
supervise(supervisor_actor::stateful_pointer<supervisor_state> self, int) {
  return {
    [self](const service_failure_ptr& x) { self->state.on_failure(*x); },
  };
}

} // namespace

supervisor_actor spawn_supervisor(caf::actor_system& system) {
  return system.spawn<caf::hidden>(supervise, 0);
}

} // namespace jindou::actors
