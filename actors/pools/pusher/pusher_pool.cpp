#include "actors/pools/pusher/pusher_pool.hpp"

#include "actors/basics/steady_ms.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/scheduling/hand_over.hpp"

#include <caf/actor_pool.hpp>
#include <caf/send.hpp>

namespace jindou::actors {

namespace {

/// A push to more receivers than this is worth the wake-up of a worker.
constexpr std::size_t local_receivers_max = 256;

/// Picks the worker by lane: everything of one lane stays in order.
caf::actor_pool::policy by_lane() {
  return [](caf::actor_system&, caf::actor_pool::uplock& guard,
            const caf::actor_pool::actor_vec& workers,
            caf::mailbox_element_ptr& element, caf::execution_unit* unit) {
    std::uint64_t lane = 0;
    if (element->content().match_elements<push_delivery_ptr>())
      lane = element->content().get_as<push_delivery_ptr>(0)->content.lane;
    // The set may change behind the guard.
    // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): strong
    auto worker = workers[lane % workers.size()];
    guard.unlock();
    worker->enqueue(std::move(element), unit);
  };
}

} // namespace

pusher_pool::pusher_pool(caf::actor_system& system, std::size_t workers,
                         std::int64_t queue_max, pusher_options options)
    : stats_(options.stats), queue_max_(queue_max), unit_(&system) {
  auto make = [&] {
    auto hdl = system.spawn<caf::hidden>(pusher, options);
    workers_.push_back(ref_of<pusher_state>(hdl));
    return caf::actor_cast<caf::actor>(hdl);
  };
  pool_ = caf::actor_pool::make(&unit_, workers, make, by_lane());
}

pusher_pool::~pusher_pool() {
  stop();
}

void pusher_pool::push(const push_delivery_ptr& x) {
  if (stopped_)
    return x->answer(errc::stopping);
  auto& worker = workers_[x->content.lane % workers_.size()];
  if (x->enter(worker.lease, steady_ns(), queue_max_)
      != lease::admission::open) {
    stats_->add(counter::pusher_queue_full);
    return x->answer(errc::busy);
  }
  const auto& receivers = x->content.receivers;
  const auto& round = x->content.round;
  const auto large = round
                       ? round->watchers->size() > local_receivers_max
                       : receivers && receivers->size() > local_receivers_max;
  caf::anon_send(pool_, x);
  if (large)
    scheduling::hand_over_ready_actors();
}

std::int64_t pusher_pool::depth() const {
  std::int64_t sum = 0;
  for (auto& x : workers_)
    sum += x.lease->depth();
  return sum;
}

void pusher_pool::stop() {
  if (stopped_.exchange(true))
    return;
  for (auto& x : workers_)
    caf::anon_send_exit(x.handle, caf::exit_reason::user_shutdown);
  caf::anon_send_exit(pool_, caf::exit_reason::user_shutdown);
}

} // namespace jindou::actors
