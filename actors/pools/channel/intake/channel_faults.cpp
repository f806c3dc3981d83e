// What becomes of a batch of submits when a handler throws.

#include "actors/basics/log.hpp"
#include "actors/pools/channel/channel.hpp"
#include "messages/metrics/counter.hpp"

#include <utility>

namespace jindou::actors {

/// A handler threw. It gets a second chance at once; the messages of a batch
/// that fails again get theirs one by one, so that the bad one is found and set
/// aside and the others pass.
void channel_state::try_again_or_set_aside(std::unique_ptr<distribution> x,
                                           std::string_view why) {
  self_->lease()->faults.fetch_add(1, std::memory_order_relaxed);
  if (x->request == 0 && x->block && x->block == proposal_.block)
    x->block->resize(x->begin); // the others are proposed without its records
  if (!std::exchange(x->failed, true)) {
    services_->stats->add(counter::events_retried, x->size);
    return advance(std::move(x));
  }
  if (x->size > 1 && x->request == 0 && !x->from->answered())
    return try_one_by_one(*x);
  log().error(
    "[event-quarantined] a channel actor failed twice on a SEND and "
    "quarantined it: {}. Use `quarantine ls` in jindou-shell to inspect it.",
    why);
  services_->stats->add(counter::events_quarantined, x->size);
  if (x->done && x->pushed) // It is stored, so only the push has failed.
    follower_.pushes.close_receivers(follower_.lists, x->receivers);
  auto bytes = x->from->answered() ? byte_vector{} : x->frames_of_items();
  services_->quarantine(
    {fmt::format("channel {}:{}", follower_.key().type, follower_.key().id),
     event_type::distribute, std::string{why}, std::move(bytes)});
  x->refuse(errc::quarantined, *services_);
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
