#include "actors/sessions/presence/presence_service.hpp"

#include "messages/basics/hash.hpp"
#include "messages/metrics/counter.hpp"

#include <utility>
#include <vector>

namespace jindou::actors {

namespace {

/// The number of remote sessions that each timer tick checks, to free the
/// outdated ones. This holds the lock for about 1 ms and frees a million
/// outdated sessions in 20 s.
constexpr std::size_t rows_swept_per_tick = 5'000;

/// The minimum time between two notifications to the peers that a low-rate
/// sender is active on this node. It is well below the one second for which a
/// node then gives low-rate senders priority over high-rate senders.
constexpr std::int64_t light_sender_interval_ms = 250;

} // namespace

presence_service::presence_service(presence_options options)
    : options_(std::move(options)) {
  // nop
}

void presence_service::watch(presence_watcher x) {
  const guard_type guard{mx_};
  watchers_.push_back(std::move(x));
}

void presence_service::log_in(const session& x, reply_ptr<void> known) {
  auto who = x.identity();
  presence_row row{who->uid, online_device_of(x),
                   hash64{}.add(who->device_id).value(), 0, who->device_id};
  guard_type guard{mx_};
  wait_for(state_.log_in(std::move(row), options_.now_ms()), std::move(known));
  flush(std::move(guard));
}

void presence_service::log_out(const session& x) {
  guard_type guard{mx_};
  state_.log_out({x.identity()->uid, x.id(), x.silent_s()});
  flush(std::move(guard));
}

void presence_service::append_devices(std::string_view uid,
                                      std::vector<online_device>& out) const {
  guard_type guard{mx_};
  state_.others().append_devices(uid, out);
}

void presence_service::append_sessions(std::string_view uid,
                                       std::vector<online_session>& out) const {
  const guard_type guard{mx_};
  state_.others().append_sessions(uid, out);
}

std::vector<online_session> presence_service::page(const online_session& after,
                                                   std::size_t limit) const {
  guard_type guard{mx_};
  return state_.others().page(after, limit);
}

void presence_service::kick(kick_request x, reply_ptr<void> done) {
  guard_type guard{mx_};
  wait_for(state_.kick(std::move(x), options_.now_ms()), std::move(done));
  flush(std::move(guard));
}

void presence_service::on_link(const peer::link_state& x) {
  guard_type guard{mx_};
  auto known = epochs_.find(x.node);
  if (!x.up || !options_.send) {
    if (epochs_.erase(x.node) > 0)
      for (const auto& one : watchers_)
        one.on_link_down(x.node);
    state_.link_down(x.node, options_.steady_ms());
  } else if (known == epochs_.end() || known->second != x.epoch) {
    epochs_[x.node] = x.epoch;
    if (x.is_upgraded())
      old_peers_.erase(x.node);
    else
      old_peers_.insert(x.node);
    // A node that returns with an empty data directory can repeat a boot
    // number, but none of its former sessions exists.
    state_.link_up(x.node, x.boot + hash64{}.add(x.data_uuid).value());
  }
  flush(std::move(guard));
}

void presence_service::on_batch(const peer::batch& x) {
  guard_type guard{mx_};
  auto known = epochs_.find(x.node);
  if (known == epochs_.end() || known->second != x.epoch)
    return;
  for (auto& one : x.records) {
    auto kind = static_cast<presence_kind>(one.kind);
    if (kind == presence_kind::update)
      on_update(x.node, one.body.span(), guard);
    else if (kind == presence_kind::confirmed)
      state_.confirm(x.node);
    else if (kind == presence_kind::light_sender)
      options_.senders->elsewhere_ms = options_.steady_ms();
  }
  flush(std::move(guard));
}

void presence_service::on_tick() {
  guard_type guard{mx_};
  state_.sweep(options_.steady_ms(), rows_swept_per_tick);
  auto sent_ms = options_.senders->here_ms.load();
  if (sent_ms - sender_reported_ms_ >= light_sender_interval_ms) {
    sender_reported_ms_ = sent_ms;
    for (auto& [node, epoch] : epochs_)
      send(node, presence_kind::light_sender);
  }
  flush(std::move(guard));
}

void presence_service::stop() {
  guard_type guard{mx_};
  options_.send = nullptr;
  for (auto& [node, epoch] : std::exchange(epochs_, {}))
    state_.link_down(node, options_.steady_ms());
  flush(std::move(guard));
}

/// Applies an update from a peer and confirms it. A malformed update is
/// confirmed too, because the peer would otherwise never send another one.
void presence_service::on_update(node_id from, byte_span body,
                                 guard_type& guard) {
  auto update = decode_presence(body);
  if (update)
    for (const auto& one : watchers_)
      one.on_update(from, *update);
  auto applied = update ? state_.apply_update(from, *update)
                        : presence_state::outcome{{}, 1};
  // Do not hold this lock while closing sessions, which take their own locks.
  guard.unlock();
  options_.stats->add(counter::presence_dropped, applied.dropped);
  online_users here{options_.sessions};
  for (auto& x : applied.kicks)
    here.kick_here(x);
  guard.lock();
  send(from, presence_kind::confirmed);
}

void presence_service::wait_for(std::uint64_t change, reply_ptr<void> answer) {
  auto until = options_.steady_ms() + (confirm_time - tick_interval).count();
  waiters_.push_back({change, until, std::move(answer)});
}

void presence_service::send(node_id to, presence_kind kind, byte_vector body) {
  auto link = epochs_.find(to);
  if (link == epochs_.end())
    return;
  peer::record x{static_cast<std::uint8_t>(kind), peer::lane::control,
                 shared_bytes{std::move(body)}};
  options_.send(
    {peer::batch{to, link->second, peer::service::presence, {std::move(x)}}});
}

/// Sends the pending online status updates to the other nodes. Then completes
/// each waiting login or kick if all connected nodes have confirmed it, or if
/// it has timed out.
void presence_service::flush(guard_type guard) {
  for (auto& [node, epoch] : epochs_) {
    auto update = state_.take(node);
    if (!update)
      continue;
    if (old_peers_.contains(node))
      drop_device_ids(*update);
    send(node, presence_kind::update, encode_presence(*update));
  }
  auto confirmed = state_.confirmed();
  auto now = options_.steady_ms();
  std::vector<reply_ptr<void>> due;
  for (; !waiters_.empty(); waiters_.pop_front()) {
    auto& x = waiters_.front();
    if (x.change > confirmed && now < x.until_ms)
      break;
    if (x.change > confirmed)
      options_.stats->add(counter::presence_unconfirmed);
    due.push_back(std::move(x.answer));
  }
  guard.unlock();
  for (auto& x : due)
    x->answer({});
}

} // namespace jindou::actors
