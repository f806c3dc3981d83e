#include "actors/pools/pusher/pusher.hpp"

#include "actors/basics/log.hpp"
#include "actors/basics/rate_limits/declared_rate.hpp"
#include "actors/pools/pusher/lost_push.hpp"
#include "messages/limits.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <chrono>
#include <span>
#include <utility>

namespace jindou::actors {

namespace {

/// So many receivers of a spread push share one wake-up.
constexpr std::size_t spread_piece_size = 6;

} // namespace

pusher_actor::behavior_type pusher(pusher_pointer self,
                                   pusher_options options) {
  self->state.start(self, std::move(options));
  self->set_turn(limits::pusher_turn);
  self->set_quarantine([](std::string_view why) {
    log().error(
      "[push-failed] a pusher dropped a batch of messages after an error: {}",
      why);
  });
  return {
    [self](const push_delivery_ptr& x) {
      self->guarded(1, [&] { self->state.on_push(x); });
    },
    [self](atom::slice) { self->guarded(0, [&] { self->state.on_slice(); }); },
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
  auto& batch = x->content;
  if (batch.round)
    return advance({x, {*batch.round, options_.steady_ms()}, steady_ns()});
  if (batch.content->spread.count() > 0
      && batch.receivers->size() > spread_piece_size) {
    push_later_in_pieces(batch);
    return x->answer(errc::none);
  }
  auto began = steady_ns();
  totals sum;
  now_ms_ = options_.steady_ms();
  batch.content = options_.revisions->current(batch.content, now_ms_);
  writer_.begin(batch.content);
  pushed_to_.clear();
  presence_.look(*options_.sessions, batch);
  writer_.for_each(presence_.online, [&](const presence::device& one) {
    try_push(batch, one.to, *one.who, sum);
  });
  charge_senders(*batch.content, pushed_to_.size());
  presence_.online.clear(); // keeps no session alive
  // These events hold credit of the applier. If idle pushers kept enough of it,
  // the applier would wait for ever.
  if (is_opt_in_event(*batch.content))
    writer_.begin(nullptr);
  options_.traces->pushed(*batch.content, pushed_to_, began / 1'000);
  dirty_.wake(&io_port::wake);
  auto events = batch.receivers->size() * batch.content->items.size();
  auto& kind = event_of(batch) == event_type::push_batch ? batch_ : online_;
  kind.ended(x->arrived_ns(), began, events, sum.failed);
  if (presence_.offline > 0)
    offline_.ended(x->arrived_ns(), began, presence_.offline);
  auto counted = steady_ns();
  count(sum);
  options_.stats->add(counter::pushes_parked, presence_.offline);
  x->answer(errc::none);
  ack_.ended(0, counted);
}

void pusher_state::on_slice() {
  auto x = std::move(rounds_.front());
  rounds_.pop_front();
  advance(std::move(x));
}

std::string pusher_state::on_status() const {
  return fmt::format("pusher\nwaiting {}\n", self_->lease()->depth());
}

// -- helpers ------------------------------------------------------------------

/// Serves a slice of the watchers. The rest goes to the end of the mailbox, so
/// that a large audience does not delay other chats.
void pusher_state::advance(open_round x) {
  now_ms_ = options_.steady_ms();
  x.writer.revise(*options_.revisions, now_ms_);
  x.writer.write_slice(
    writer_, [&x](const watcher& one, const watched_frames& block) {
      const auto how = one.to->offer(block);
      if (how == session::pushed::wake)
        x.dirty.add(one.to);
      (how == session::pushed::closed ? x.sum.dropped : x.sum.delivered)
        += block.messages + block.events;
      ++x.reached;
    });
  if (x.writer.is_done())
    return finish(x);
  rounds_.push_back(std::move(x));
  self_->send(pusher_actor{self_}, atom::slice::value);
}

void pusher_state::finish(open_round& x) {
  const auto& round = *x.from->content.round;
  x.dirty.wake(&io_port::wake_watchers);
  for (const auto& content : round.contents)
    charge_senders(*content, x.reached);
  if (round.follows_skip)
    options_.stats->add(counter::watcher_skips, x.reached);
  batch_.ended(x.from->arrived_ns(), x.began_ns,
               x.sum.delivered + x.sum.dropped);
  count(x.sum);
  x.from->answer(errc::none);
}

void pusher_state::count(const totals& sum) const {
  auto& stats = *options_.stats;
  stats.add(counter::recvs, sum.delivered);
  stats.add(counter::frames_out, sum.delivered);
  stats.add(counter::pushes_delivered, sum.delivered);
  stats.add(counter::pushes_dropped, sum.dropped);
}

/// The lanes of a channel begin at different times, so that their pieces do not
/// coincide. A waiting piece has no place in the queue, because it must not
/// keep messages out.
void pusher_state::push_later_in_pieces(const push_batch& all) {
  constexpr std::size_t phases = 8;
  const std::span uids{*all.receivers};
  const auto pieces = (uids.size() + spread_piece_size - 1) / spread_piece_size;
  const auto step
    = std::chrono::microseconds{all.content->spread} / (pieces * phases);
  for (std::size_t i = 0; i < pieces; ++i) {
    const auto rest = uids.subspan(i * spread_piece_size);
    const auto some = rest.first(std::min(rest.size(), spread_piece_size));
    auto piece = all;
    piece.receivers = std::make_shared<const std::vector<std::string>>(
      some.begin(), some.end());
    self_->delayed_send(
      pusher_actor{self_}, step * ((i * phases) + (all.lane % phases)),
      std::make_shared<push_delivery>(std::move(piece), 0, nullptr));
  }
}

/// What throws gets a second chance; then this session is closed and the others
/// get theirs.
void pusher_state::try_push(const push_batch& x, const session_ptr& to,
                            const session_identity& who, totals& sum) {
  for (auto failed = false;; failed = true)
    try {
      return push_to(writer_.write(who.uid, *to, who), to, sum);
    } catch (const std::exception& e) {
      self_->lease()->faults.fetch_add(1, std::memory_order_relaxed);
      if (failed) {
        pushed_to_.push_back({to->id(), traces::push::set_aside});
        options_.stats->add(counter::deliveries_lost);
        close_for_sync(*to);
        return set_aside(x, who, e.what(), sum);
      }
      options_.stats->add(counter::events_retried, x.content->items.size());
    }
}

void pusher_state::set_aside(const push_batch& x, const session_identity& who,
                             std::string_view why, totals& sum) {
  log().error(
    "[event-quarantined] a pusher failed twice on a push to a session and "
    "quarantined it: {}. Use `quarantine ls` in jindou-shell to inspect it.",
    why);
  auto& items = x.content->items;
  sum.dropped += items.size();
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
                    static_cast<std::uint32_t>(block.bytes.size()), 0, f.mark,
                    f.seq, block.channel_type, block.channel_id});
  auto how = to->append(block.bytes, {n, block.frames.front().id != 0});
  pushed_to_.push_back({to->id(), traces::push_that(how)});
  switch (how) {
  case session::pushed::wake:
    dirty_.add(std::move(to));
    [[fallthrough]];
  case session::pushed::queued:
    sum.delivered += n;
    break;
  default:
    sum.dropped += n;
  }
}

/// A message that the back end has sent in the name of a user is free.
void pusher_state::charge_senders(const push_content& x,
                                  std::size_t receivers) const {
  constexpr auto limit = declared_rate<rate_limits::user_delivered_bytes>;
  for (const auto& item : x.items) {
    const auto& body = item.stored.body;
    if (item.origin != 0
        && body.payload.size() >= rate_limits::large_payload_bytes)
      options_.delivered_bytes->charge(
        limit, body.from_uid, body.payload.size() * receivers, now_ms_);
  }
}

void pusher_state::wake_list::add(session_ptr who) {
  auto* port = &who->io();
  auto same = [&](auto& kv) { return kv.first == port; };
  auto i = std::find_if(by_thread.begin(), by_thread.end(), same);
  if (i == by_thread.end())
    i = by_thread.insert(by_thread.end(), {port, {}});
  i->second.push_back(std::move(who));
}

void pusher_state::wake_list::wake(
  void (io_port::*how)(std::vector<session_ptr>)) {
  for (auto& [port, who] : by_thread)
    if (!who.empty())
      (port->*how)(std::exchange(who, {}));
}

} // namespace jindou::actors
