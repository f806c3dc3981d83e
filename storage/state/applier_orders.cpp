#include "storage/state/applier_orders.hpp"

#include "messages/counter.hpp"
#include "storage/state/apply.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <chrono>
#include <memory>
#include <utility>

namespace jindou::storage {

void applier_orders::start() {
  queues_.resize(replicas_.size());
}

void applier_orders::on_order(const apply_order_ptr& order) {
  using namespace std::chrono;
  if (replicas_.dead())
    return; // nothing may be answered any more
  auto i = replicas_.find(order->group);
  if (!i)
    return refuse(*order, errc::unavailable);
  auto now
    = duration_cast<microseconds>(steady_clock::now().time_since_epoch());
  queues_[*i].orders.push_back(
    {order_progress{order, now.count()},
     caf::actor_cast<raft_host_actor>(self_->current_sender())});
  carry_out(*i);
  cuts_.plan_tick();
}

void applier_orders::carry_out(std::size_t i) {
  auto& orders = queues_[i].orders;
  for (; !orders.empty(); orders.pop_front()) {
    auto done = replicas_.usable(i) && apply_items(i, orders.front().progress);
    if (replicas_.broken(i))
      return refuse_all(i);
    if (!done)
      return;
    answer(orders.front(), queues_[i].parts);
  }
}

/// Returns false if the order has to wait.
bool applier_orders::apply_items(std::size_t i, order_progress& x) {
  auto& to = replicas_[i];
  std::uint64_t stored = 0;
  auto before = x.next();
  while (!x.done() && cuts_.cut_if_due(i)) {
    const auto& item = x.order()->items[x.next()];
    changed_slots_.clear();
    auto done = apply(to, item.record.span(), item.pos, changed_slots_);
    if (!done) {
      replicas_.failed(i, done.error());
      return false;
    }
    for (auto slot : changed_slots_)
      options_.standing->raise(slot);
    stored += done->seq != 0 && !done->duplicate ? 1U : 0U;
    x.note(*done, to.mark().digest);
  }
  options_.counters->add(counter::entries_applied, x.next() - before);
  options_.counters->add(counter::messages_stored, stored);
  if (x.next() != before)
    cuts_.changed(i);
  return x.done();
}

/// Every origin hears of its own commands, then the host how far we are.
void applier_orders::answer(const open_order& x, proposal_parts& parts) {
  const auto& order = *x.progress.order();
  for (const auto& origin : order.origins)
    if (auto batch = parts.add(x.progress, origin); batch && origin.from)
      self_->send(origin.from, std::move(batch));
  if (x.host && !order.items.empty())
    self_->send(x.host, x.progress.reached());
}

void applier_orders::refuse(const apply_order& x, errc why) {
  for (const auto& origin : x.origins) {
    if (!origin.from || origin.behind != 0)
      continue;
    auto batch = std::make_shared<applied_batch>();
    batch->request = origin.request;
    batch->error = why;
    self_->send(origin.from, applied_ptr{std::move(batch)});
  }
}

void applier_orders::refuse_all(std::size_t i) {
  for (const auto& x : queues_[i].orders)
    refuse(*x.progress.order(), errc::unknown);
  queues_[i] = {};
}

std::size_t applier_orders::waiting() const {
  std::size_t res = 0;
  for (const auto& x : queues_)
    res += x.orders.size();
  return res;
}

} // namespace jindou::storage
