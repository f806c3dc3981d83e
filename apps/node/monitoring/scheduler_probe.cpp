#include "apps/node/monitoring/scheduler_probe.hpp"

#include <caf/send.hpp>
#include <caf/typed_event_based_actor.hpp>

namespace jindou::app {

namespace {

probe_actor::behavior_type
counting(probe_actor::pointer,
         const std::shared_ptr<std::atomic<std::uint64_t>>& handled) {
  return {
    [handled](atom::tick) { ++*handled; },
  };
}

} // namespace

scheduler_probe::scheduler_probe(caf::actor_system& system)
    : handled_(std::make_shared<std::atomic<std::uint64_t>>(0)),
      actor_(system.spawn<caf::hidden>(counting, handled_)) {
  // nop
}

scheduler_probe::~scheduler_probe() {
  caf::anon_send_exit(actor_, caf::exit_reason::user_shutdown);
}

bool scheduler_probe::answered() {
  if (handled_->load() != sent_)
    return false;
  ++sent_;
  caf::anon_send(actor_, atom::tick::value);
  return true;
}

} // namespace jindou::app
