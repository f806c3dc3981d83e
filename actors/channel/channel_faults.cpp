// What becomes of events whose handler threw.

#include "actors/channel/channel.hpp"
#include "actors/log.hpp"
#include "messages/counter.hpp"

#include <caf/send.hpp>

namespace jindou::actors {

void channel_state::on_fault(std::string_view why) {
  log().error("[event-failed] channel failed on an event: {}", why);
  send_proposal(); // what stood before the event that failed
  push_gathered();
  if (order_ && !order_->in_flight)
    finish_order(errc::quarantined);
  // The queue goes on behind the event that failed.
  self_->send(channel_actor{self_}, atom::idle::value);
}

/// A handler threw. It gets a second chance at once; the messages of a batch
/// that fails again get theirs one by one, so that the bad one is found and set
/// aside and the others pass.
void channel_state::try_again_or_set_aside(std::unique_ptr<distribution> x,
                                           std::string_view why) {
  self_->lease()->faults.fetch_add(1, std::memory_order_relaxed);
  if (x->request == 0 && x->block && x->block == proposal_)
    proposal_->resize(x->begin); // the others are proposed without its records
  if (!std::exchange(x->failed, true)) {
    services_->stats->add(counter::events_retried, x->size);
    return advance(std::move(x));
  }
  if (x->size > 1 && x->request == 0 && !x->from->answered())
    return try_one_by_one(*x);
  log().error("[event-quarantined] channel failed twice on a SEND: {}", why);
  services_->stats->add(counter::events_quarantined, x->size);
  auto bytes = x->from->answered() ? byte_vector{} : x->frames_of_items();
  services_->quarantine({fmt::format("channel {}:{}", key_.type, key_.id),
                         event_type::distribute, std::string{why},
                         std::move(bytes)});
  x->refuse(errc::quarantined, [this] { return next_id(); });
}

/// Puts each message in front of the queue. The batch is answered with the last
/// of them, whatever becomes of it.
void channel_state::try_one_by_one(const distribution& failed) {
  auto whole = failed.from;
  auto& batch = std::get<submit_batch>(whole->content);
  auto left = std::make_shared<std::size_t>(batch.items.size());
  for (std::size_t i = 0; i < batch.items.size(); ++i) {
    submit_batch one = batch;
    one.items = {batch.items[i]};
    auto answer = [whole, left, i](channel_batch& x, errc outcome) {
      auto& item = std::get<submit_batch>(whole->content).items[i];
      item = std::get<submit_batch>(x).items.front();
      if (outcome != errc::none)
        item.verdict = outcome;
      if (--*left == 0)
        whole->answer(errc::none);
    };
    auto part = std::make_shared<channel_delivery>(
      channel_batch{std::move(one)}, 0, std::move(answer));
    part->came_at(whole->arrived_ns());
    retries_.push_back({std::move(part), failed.since_ms, true});
  }
}

} // namespace jindou::actors
