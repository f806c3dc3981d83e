// The part of `applier_reads` that finds the messages of a page of history.

#include "messages/basics/try.hpp"
#include "messages/metrics/counter.hpp"
#include "storage/chat/history/revision_reads.hpp"
#include "storage/state/applier/queries/applier_reads.hpp"
#include "storage/state/reads/state_views.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <utility>

namespace jindou::storage {

void applier_reads::on_history(const history_request_ptr& what) {
  queries_.run([this, what] { read_history(what); });
}

void applier_reads::read_history(const history_request_ptr& what) {
  const auto owner = owner_of(*what);
  auto search = replicas_.read(
    owner, [&](replica_store& in) { return search_for(what, in); });
  if (!search)
    return respond(*what, search.error());
  if (*search && !cached_reads::has_missed())
    return self_->send(queries_.next_reader(), std::move(*search));
  auto* lifetimes = begin_step();
  if (what->range.with_expired)
    lifetimes = nullptr;
  auto rows = replicas_.read(
    owner, [&](replica_store& in) { return resolve(what, in, lifetimes); });
  if (lifetimes_.exhausted())
    return queries_.repeat_later();
  if (!rows)
    return respond(*what, rows.error());
  if (cached_reads::has_missed())
    return;
  options_.counters->add(counter::history_reads);
  if (options_.state.damage)
    (*rows)->removals = options_.state.damage->removals();
  if (!(*rows)->positions.empty())
    return self_->send(queries_.next_reader(), std::move(*rows));
  auto all = std::move(what->so_far);
  all.last_seq = (*rows)->last_seq;
  all.own_seq = (*rows)->own_seq;
  respond(*what, std::move(all));
}

/// Notes what was found, so that nobody looks there again, and goes on.
void applier_reads::on_searched(const search_own& x) {
  auto& range = x.request->range;
  const auto owner = owner_of(*x.request);
  const auto noted
    = replicas_.read(owner, [&](replica_store& of) -> result<bool> {
        TRY(to, of.channels().find(range.channel.type, range.channel.id));
        if (to == nullptr)
          return result<bool>{false};
        TRY(seq, last_own_message(of, *to, x));
        auto last = seq != 0 ? last_sent{seq, true}
                             : last_sent{x.first - 1, x.first == 1};
        of.channels().found_last(*to, range.own_of, last);
        return true;
      });
  if (!noted || !*noted)
    return x.request->answer->answer(noted ? errc::corrupt : noted.error());
  checkpoints_.schedule_compaction(owner.group_in(*options_.groups));
  checkpoints_.plan_tick();
  on_history(x.request);
}

} // namespace jindou::storage
