#include "apps/node/cluster/member_presence.hpp"

#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/send.hpp>

#include <utility>

namespace jindou::app {

namespace {

caf::behavior presence_ticker(caf::event_based_actor* self,
                              std::function<void()> tick) {
  self->send(self, atom::tick::value);
  return {[self, tick = std::move(tick)](atom::tick again) {
    tick();
    self->delayed_send(self, actors::presence_service::tick_interval, again);
  }};
}

} // namespace

member_presence::member_presence(caf::actor_system& system,
                                 const slot_map& slots,
                                 const actors::presence_options& options) {
  auto x = std::make_shared<actors::member_sessions>();
  x->presence = std::make_shared<actors::presence_service>(options);
  x->evicted = std::make_shared<actors::evictions>(
    options.sessions, slots.cache_validity, options.stats);
  x->barrier = std::make_shared<actors::login_barrier>(slots);
  std::function<void()> tick = [x, steady_ms = options.steady_ms] {
    x->presence->on_tick();
    x->evicted->on_tick(steady_ms());
    x->barrier->on_tick(steady_ms());
  };
  ticker_ = system.spawn(presence_ticker, std::move(tick));
  parts_ = std::move(x);
}

member_presence::~member_presence() {
  parts_->presence->stop();
  caf::anon_send_exit(ticker_, caf::exit_reason::user_shutdown);
}

peer::receiver member_presence::receiver() const {
  auto to = parts_->presence;
  return {[to](const peer::link_state& x) { to->on_link(x); },
          [to](const peer::batch& x) { to->on_batch(x); }};
}

std::function<void(const command::any&, bool)>
member_presence::watcher() const {
  return
    [to = parts_->evicted](const command::any& x, bool) { to->on_applied(x); };
}

} // namespace jindou::app
