#include "actors/services/supervision/service_host.hpp"

#include "actors/services/supervision/service_actor.hpp"
#include "actors/services/supervision/supervisor.hpp"

#include <caf/actor_cast.hpp>
#include <caf/actor_system.hpp>
#include <caf/send.hpp>

#include <algorithm>

namespace jindou::actors {

namespace {

/// Gives `order` to the last of `rest`, and to each other one after the
/// response of the previous. The order's own `done` gets the last response.
void order_in_turn(std::vector<service_status_ptr> rest, service_order order) {
  if (rest.empty())
    return order.done->answer({});
  const auto status = rest.back();
  rest.pop_back();
  auto own = std::make_shared<service_order>(order);
  own->done = make_reply<void>(
    [others = std::move(rest), next = std::move(order)](result<void> x) {
      if (x || next.what == service_order::kind::stop)
        order_in_turn(others, next);
    });
  if (own->what == service_order::kind::stop)
    status->stop.request_stop();
  if (const auto to = caf::actor_cast<service_actor>(status->actor))
    caf::anon_send(to, std::move(own));
}

} // namespace

service_host::service_host(caf::actor_system& system, node_port& node,
                           shared_options config, const metrics_ptr& stats)
    : system_(system),
      node_(node),
      config_(std::move(config)),
      supervisor_(spawn_supervisor(system)) {
  for (const auto& row : service_table)
    all_.push_back(std::make_shared<service_status>(row, stats));
}

service_host::~service_host() {
  for (const auto& x : actors_)
    caf::anon_send_exit(x, caf::exit_reason::user_shutdown);
  caf::anon_send_exit(supervisor_, caf::exit_reason::user_shutdown);
}

service_status_ptr service_host::spawn(service_id id, service_factory make) {
  const auto& status = all_.at(static_cast<std::size_t>(id));
  if (!status->row.runs_if(*config_))
    return status;
  actors_.push_back(spawn_service_actor(
    system_, {status, &node_, std::move(make), supervisor_}));
  status->actor = actors_.back().address();
  status->state = service_state::starting;
  return status;
}

std::vector<service_status_ptr> service_host::needing(node_part part) const {
  auto res = all_;
  std::erase_if(res, [part](const service_status_ptr& x) {
    return x->row.needs != part || x->state == service_state::off;
  });
  return res;
}

void service_host::start(node_part part, reply_ptr<void> done) const {
  auto all = needing(part);
  std::ranges::reverse(all);
  order_in_turn(std::move(all), {service_order::kind::start, std::move(done)});
}

void service_host::stop(node_part part, clock::time_point deadline,
                        reply_ptr<void> done) const {
  order_in_turn(needing(part),
                {service_order::kind::stop, std::move(done), deadline});
}

void service_host::settle(service_id id, settle_goal goal,
                          reply_ptr<settle_result> done) const {
  const auto& status = *all_.at(static_cast<std::size_t>(id));
  if (const auto to = caf::actor_cast<service_actor>(status.actor))
    caf::anon_send(to, std::make_shared<service_order>(
                         service_order{.what = service_order::kind::settle,
                                       .goal = std::move(goal),
                                       .settled = std::move(done)}));
}

service_reports service_host::reports() const {
  return [all = all_] {
    std::vector<service_report> res;
    res.reserve(all.size());
    for (const auto& x : all)
      res.push_back(x->report(clock::now()));
    return res;
  };
}

} // namespace jindou::actors
