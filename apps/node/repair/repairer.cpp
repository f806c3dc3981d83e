#include "apps/node/repair/repairer.hpp"

#include "apps/node/spawn_detached.hpp"
#include "storage/cut_work.hpp"
#include "storage/repair/entry_repair.hpp"

#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/send.hpp>

#include <chrono>
#include <exception>
#include <optional>
#include <utility>

namespace jindou::app {

/// A message from the network layer to the actor that repairs corrupt log
/// entries. If `link` is set, it reports a change of the link to another node.
/// Otherwise it carries records from another node.
struct repair_input {
  std::optional<peer::link_state> link;
  peer::batch batch;
};

} // namespace jindou::app

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(jindou::app::repair_input)

namespace jindou::app {

namespace {

caf::behavior
repairing(caf::event_based_actor* self,
          const std::shared_ptr<storage::entry_repair>& repair,
          const std::function<void(const storage::error&)>& fatal) {
  self->set_exception_handler([fatal](std::exception_ptr&) -> caf::error {
    fatal({storage::fault::threw, 0, 0, "exception in the repairer"});
    return caf::exit_reason::unhandled_exception;
  });
  auto check = [fatal](const storage::result<void>& done) {
    if (!done && !passes(done.error().what))
      fatal(done.error());
  };
  self->send(self, atom::tick::value);
  return {
    [=](const repair_input& x) {
      if (x.link)
        repair->on_link(*x.link);
      else
        check(repair->on_batch(x.batch));
    },
    [=](atom::tick) {
      check(repair->on_tick());
      self->delayed_send(self, std::chrono::seconds{1}, atom::tick::value);
    },
  };
}

} // namespace

storage::result<caf::actor> start_repairer(caf::actor_system& system,
                                           repairer_options options) {
  auto db = storage::connection::open(
    {.path = options.path, .read_only = true, .cache_kib = 512});
  if (!db)
    return db.error();
  // Capture only the log writer's address. A strong handle could keep the
  // writer alive longer than its actor system.
  auto write = [to = options.writer.address()](storage::state_change x) {
    caf::anon_send(caf::actor_cast<log_writer_actor>(to),
                   std::make_shared<const storage::cut_work>(
                     storage::cut_work{std::move(x), {}}));
  };
  auto repair = std::make_shared<storage::entry_repair>(
    *std::move(db), storage::repair_options{
                      std::move(options.damage), std::move(options.counters),
                      std::move(options.send), std::move(write)});
  return spawn_detached(system, "message-repair", repairing, std::move(repair),
                        std::move(options.fatal));
}

peer::receiver repair_receiver(const caf::actor& repairer) {
  auto forward = [to = repairer.address()](repair_input x) {
    caf::anon_send(caf::actor_cast<caf::actor>(to), std::move(x));
  };
  return {[forward](const peer::link_state& x) { forward({x, {}}); },
          [forward](peer::batch x) { forward({std::nullopt, std::move(x)}); }};
}

} // namespace jindou::app
