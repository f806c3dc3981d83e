#include "actors/push/pusher.hpp"

#include "actors/log.hpp"
#include "actors/session/session_table.hpp"
#include "messages/counter.hpp"
#include "messages/limits.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

pusher_actor::behavior_type pusher(pusher_pointer self,
                                   pusher_options options) {
  self->state.start(self, std::move(options));
  self->set_turn(limits::pusher_turn);
  self->set_quarantine([](std::string_view why) {
    log().error("[push-failed] pusher dropped a batch: {}", why);
  });
  return {
    [self](const push_delivery_ptr& x) {
      self->guarded(1, [&] { self->state.on_push(x); });
    },
    [self](atom::status) { return self->state.on_status(); },
  };
}

// -- messages -----------------------------------------------------------------

void pusher_state::start(pusher_pointer self, pusher_options options) {
  self_ = self;
  options_ = std::move(options);
  online_ = {*options_.stats, event_type::push_online, "online"};
  batch_ = {*options_.stats, event_type::push_batch, "online"};
  offline_ = {*options_.stats, event_type::push_offline, "park"};
  ack_ = {*options_.stats, event_type::push_ack, "count"};
}

void pusher_state::on_push(const push_delivery_ptr& x) {
  auto began = steady_ns();
  auto& batch = x->content;
  totals sum;
  now_ms_ = options_.steady_ms();
  writer_.begin(batch.content);
  pushed_to_.clear();
  for (auto& uid : *batch.receivers)
    if (uid != well_known::system_uid)
      push_online(batch, uid, sum);
  options_.traces->pushed(*batch.content, pushed_to_, began / 1'000);
  wake_dirty();
  auto events = batch.receivers->size() * batch.content->items.size();
  auto& kind = event_of(batch) == event_type::push_batch ? batch_ : online_;
  kind.ended(x->arrived_ns(), began, events, sum.failed);
  if (sum.counts.parked > 0)
    offline_.ended(x->arrived_ns(), began, sum.counts.parked);
  auto counted = steady_ns();
  auto& stats = *options_.stats;
  stats.add(counter::recvs, sum.recvs);
  stats.add(counter::frames_out, sum.recvs);
  stats.add(counter::pushes_delivered, sum.counts.delivered);
  stats.add(counter::pushes_parked, sum.counts.parked);
  stats.add(counter::pushes_dropped, sum.counts.dropped);
  x->answer(errc::none);
  ack_.ended(0, counted);
}

std::string pusher_state::on_status() const {
  return fmt::format("pusher\nwaiting {}\n", self_->lease()->depth());
}

// -- helpers ------------------------------------------------------------------

void pusher_state::push_online(const push_batch& x, std::string_view uid,
                               totals& sum) {
  sessions_.clear();
  options_.sessions->append_sessions(uid, sessions_);
  auto master = false;
  for (auto& to : sessions_) {
    if (x.only && !std::binary_search(x.only->begin(), x.only->end(), to->id()))
      continue;
    if (auto who = to->identity()) {
      master = master || who->level == device_level::master;
      try_push(x, to, *who, sum);
    }
  }
  if (x.only) // who only listens is not waited for
    return;
  // As in v2: whoever has no master device on line is reported as off line,
  // too, so that the back end can wake the device in the pocket.
  if (!master && x.content->channel.type != channel_type::agent)
    park(x, uid, sum);
}

/// What throws gets a second chance; then this session does without and the
/// others get theirs.
void pusher_state::try_push(const push_batch& x, const session_ptr& to,
                            const session_identity& who, totals& sum) {
  for (auto failed = false;; failed = true)
    try {
      return push_to(writer_.write(who.uid, *to, who), to, sum);
    } catch (const std::exception& e) {
      self_->lease()->faults.fetch_add(1, std::memory_order_relaxed);
      if (failed) {
        pushed_to_.push_back({to->id(), inspection::traces::push::set_aside});
        return set_aside(x, who, e.what(), sum);
      }
      options_.stats->add(counter::events_retried, x.content->items.size());
    }
}

void pusher_state::set_aside(const push_batch& x, const session_identity& who,
                             std::string_view why, totals& sum) {
  log().error("[event-quarantined] pusher failed twice on a session: {}", why);
  auto& items = x.content->items;
  sum.counts.dropped += items.size();
  sum.failed += items.size();
  options_.stats->add(counter::events_quarantined, items.size());
  quarantine_row row{"pusher for user " + who.uid,
                     event_type::push_online,
                     std::string{why},
                     {}};
  for (auto& item : items) {
    auto bytes = item.stored.record.span();
    row.body.insert(row.body.end(), bytes.begin(), bytes.end());
  }
  options_.quarantine(std::move(row));
}

void pusher_state::push_to(const recv_block& block, session_ptr to,
                           totals& sum) {
  auto n = block.frames.size();
  if (n == 0)
    return;
  // Remembered before it is written: the RECVACK may come at once.
  for (auto& f : block.frames)
    if (f.remember)
      to->remember({f.id, block.bytes.window(f.begin, f.end), now_ms_,
                    static_cast<std::uint32_t>(block.bytes.size()), 0, f.mark});
  auto how = to->append(block.bytes);
  pushed_to_.push_back({to->id(), inspection::traces::push_that(how)});
  switch (how) {
  case session::pushed::wake:
    mark_dirty(std::move(to));
    [[fallthrough]];
  case session::pushed::queued:
    sum.counts.delivered += n;
    sum.recvs += n;
    break;
  default:
    sum.counts.dropped += n;
  }
}

/// Counts what `uid` is to be told of in another way: not what it sent itself.
void pusher_state::park(const push_batch& x, std::string_view uid,
                        totals& sum) {
  auto& items = x.content->items;
  auto own = std::count_if(items.begin(), items.end(), [uid](auto& item) {
    return item.stored.body.from_uid == uid;
  });
  auto n = items.size() - static_cast<std::size_t>(own);
  sum.counts.parked += n;
}

void pusher_state::mark_dirty(session_ptr who) {
  auto* port = &who->io();
  auto same = [&](auto& kv) { return kv.first == port; };
  auto i = std::find_if(dirty_.begin(), dirty_.end(), same);
  if (i == dirty_.end())
    i = dirty_.insert(dirty_.end(), {port, {}});
  i->second.push_back(std::move(who));
}

void pusher_state::wake_dirty() {
  for (auto& [port, who] : dirty_)
    if (!who.empty())
      port->wake(std::exchange(who, {}));
  sessions_.clear();
}

} // namespace jindou::actors
