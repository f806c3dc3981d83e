// The orders that change the record or the lists of a channel.

#include "actors/basics/steady_ms.hpp"
#include "actors/pools/channel/channel.hpp"
#include "actors/pools/channel/members/list_effects.hpp"
#include "messages/catalog/command.hpp"

#include <memory>
#include <utility>

namespace jindou::actors {

void channel_state::begin_order(channel_delivery_ptr x) {
  send_proposal(); // the order of the queue is the order of the log
  order_ = std::make_unique<list_change>(std::move(x), services_->steady_ms());
  order_began_ns_ = steady_ns();
  order_->name_resets([this] { return services_->next_id(); });
  advance_order();
}

/// Proposes once it is known how far the channel is, if that matters: it hears
/// of all that is stored from then on.
void channel_state::advance_order() {
  auto group = services_->slots->group_of_hash(follower_.hash());
  auto known = has_new_members(follower_.key(), order_->change().commands)
                 ? follower_.need_last_seq(order_->from().arrived_ns())
                 : step::next();
  if (known.what == step::kind::next && order_->needs_muted()) {
    known = follower_.need_lists(order_->from().arrived_ns());
    if (known.what == step::kind::next)
      order_->note_muted(follower_.lists.muted_readers());
  }
  auto e = known.what == step::kind::next
             ? order_->propose_part(group, proposer())
             : known.error;
  if (e != errc::none)
    finish_order(e);
}

/// The lists follow each part: what other nodes write may stand between two.
void channel_state::settle_order(const applied_batch& x) {
  if (x.error != errc::none)
    return finish_order(x.error); // what is applied after all comes as news
  if (x.request != told_request_)
    follower_.edit(order_->last_applied(x.results.size()), x.results);
  if (order_->has_more_parts())
    advance_order();
  else
    finish_order(errc::none);
}

void channel_state::finish_order(errc outcome) {
  auto done = std::move(order_);
  services_->orders.at(done->change().event)
    .ended(done->from().arrived_ns(), order_began_ns_, 1,
           is_fault(outcome) ? 1 : 0);
  if (outcome != errc::none)
    return done->answer(outcome);
  done->plan_effects(follower_.last_seq(), services_->groups());
  followed_.push_back(std::move(done));
  propose_effects();
}

/// One order follows the other, so that the last one counts.
void channel_state::propose_effects() {
  while (!followed_.empty()
         && !followed_.front()->propose_effects(proposer())) {
    followed_.pop_front()->answer();
    if (!followed_.empty())
      followed_.front()->touch(services_->steady_ms());
  }
}

} // namespace jindou::actors
