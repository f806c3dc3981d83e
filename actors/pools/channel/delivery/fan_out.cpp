#include "actors/pools/channel/delivery/fan_out.hpp"

#include "actors/pools/pusher/lost_push.hpp"
#include "actors/pools/pusher/presence.hpp"
#include "actors/sessions/session_table.hpp"
#include "messages/limits.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace jindou::actors {

namespace {

std::size_t record_bytes_of(const push_content& x) {
  std::size_t res = x.event ? x.event->json.size() : 0;
  for (auto& item : x.items)
    res += item.stored.record.size();
  return res;
}

/// Removes from the receiver lists in `parts` all subscribers that have no
/// session on this node. It does this only if there are far fewer sessions than
/// subscribers. Scanning the sessions is then faster than looking up each
/// subscriber.
void keep_those_here(std::vector<subscriber_set::part>& parts,
                     const subscriber_set& all, const session_table& sessions) {
  constexpr std::size_t lookups_per_scanned_session = 24;
  if (all.size()
      < lookups_per_scanned_session
          * (sessions.session_count() + limits::receivers_per_push_max))
    return;
  std::vector<std::string> uids;
  sessions.for_each([&](const session_ptr& x) {
    if (auto who = x->identity(); who && all.contains(who->uid))
      uids.push_back(who->uid);
  });
  subscriber_set here{all.parts().size()};
  here.assign_in_place(std::move(uids));
  std::ranges::copy(here.parts(), parts.begin());
}

/// Returns an upper bound for the receivers that are online on this node.
std::size_t online_at_most(const std::vector<subscriber_set::part>& parts,
                           const session_table& sessions) {
  std::size_t receivers = 0;
  for (const auto& x : parts)
    receivers += x->size();
  return std::min(receivers, sessions.session_count());
}

void give_up(const channel_services& services, const push_batch& x) {
  services.stats->add(counter::deliveries_lost);
  if (services.sessions)
    close_for_sync(*services.sessions, x);
}

/// A watcher cannot notice a lost push, but reads the history after a
/// reconnect.
void give_up(const channel_services& services, const watcher_list& all) {
  services.stats->add(counter::deliveries_lost);
  for (const auto& x : *all)
    close_for_sync(*x.to);
}

} // namespace

bool fan_out::fits(const kind& x) const {
  return gathered_ && gathered_->channel_id == x.channel_id
         && gathered_->foreign == x.foreign
         && gathered_->items.size() < limits::frames_per_batch_max
         && gathered_bytes_ + x.bytes <= limits::push_bytes_max;
}

push_content& fan_out::place_for(const kind& x, channel_lists& to) {
  if (!fits(x)) {
    flush(to);
    begin_gathering(std::make_shared<push_content>());
    gathered_->channel = x.channel;
    gathered_->channel_id = x.channel_id;
    gathered_->foreign = x.foreign;
  }
  gathered_bytes_ += x.bytes;
  return *gathered_;
}

void fan_out::gather(std::shared_ptr<push_content> content, channel_lists& to) {
  if (content->is_notice)
    return push_alone(std::move(content), to);
  auto bytes = record_bytes_of(*content);
  if (fits({content->channel, content->channel_id, content->foreign, bytes})) {
    auto& items = gathered_->items;
    items.insert(items.end(), std::make_move_iterator(content->items.begin()),
                 std::make_move_iterator(content->items.end()));
  } else {
    flush(to);
    begin_gathering(std::move(content));
  }
  gathered_bytes_ += bytes;
  if (gathered_->items.size() >= limits::frames_per_batch_max)
    flush(to);
}

void fan_out::push_alone(std::shared_ptr<push_content> content,
                         channel_lists& to) {
  flush(to);
  begin_gathering(std::move(content));
  flush(to);
}

/// Only this actor writes the counter, so it needs no atomic addition.
void fan_out::begin_gathering(std::shared_ptr<push_content> content) {
  gathered_ = std::move(content);
  gathering_->store(*gathering_ | 1U, std::memory_order_release);
}

void fan_out::expect_more(bool waits) {
  expects_more_ = waits;
  if (waits)
    gathering_->store(*gathering_ | 1U, std::memory_order_release);
}

/// After an exception, the next call makes the counter even.
void fan_out::flush(channel_lists& to) {
  if (gathered_)
    push_gathered(to);
  end_gathering(to);
}

/// Pushes that wait for a round still count as gathered.
void fan_out::end_gathering(channel_lists& of) {
  const auto* watchers = of.listeners();
  if (const auto count = gathering_->load();
      count % 2 != 0 && !expects_more_
      && (watchers == nullptr || !watchers->due_ms()))
    gathering_->store(count + 1, std::memory_order_release);
}

void fan_out::push_gathered(channel_lists& to) {
  const auto content = std::exchange(gathered_, {});
  gathered_bytes_ = 0;
  if (auto* watchers = to.listeners(); watchers && !content->is_notice)
    watchers->gather(content);
  auto receivers = to.receivers(quiet());
  if (content->foreign && services_->sessions && !has_two_ends(to.key))
    keep_those_here(receivers, to.readers(), *services_->sessions);
  if (content->is_notice && services_->sessions)
    content->spread
      = notice_spread(online_at_most(receivers, *services_->sessions));
  push_to(content, receivers);
}

void fan_out::push_round(channel_lists& to) {
  auto* watchers = to.listeners();
  const auto due_ms = watchers != nullptr ? watchers->due_ms() : std::nullopt;
  if (!due_ms)
    return;
  const auto now = services_->steady_ms();
  if (now >= *due_ms && under_way_->round_parts.load() == 0) {
    auto lane = first_lane_;
    for (auto& part : watchers->take_round(now))
      push_round_part(std::move(part), lane++);
    end_gathering(to);
  }
  if (const auto next_ms = watchers->due_ms(); next_ms && now >= timer_ms_) {
    timer_ms_ = std::max(*next_ms, now + 1);
    self_->delayed_send(channel_actor{self_},
                        std::chrono::milliseconds{timer_ms_ - now},
                        atom::tick::value);
  }
}

/// A channel has one round in flight, so a part needs no place in the queue of
/// its pusher.
void fan_out::push_round_part(watcher_round part, std::uint64_t lane) {
  auto ended = [pushes = under_way_](push_batch& x, errc e) {
    if (e != errc::none && e != errc::stopping)
      give_up(*pushes->services, x.round->watchers);
    pushes->round_parts.fetch_sub(1);
  };
  push_batch batch;
  batch.round = std::make_shared<const watcher_round>(std::move(part));
  batch.lane = lane;
  auto x
    = std::make_shared<push_delivery>(std::move(batch), 0, std::move(ended));
  under_way_->round_parts.fetch_add(1);
  services_->push(x);
}

void fan_out::push_to(const std::shared_ptr<const push_content>& content,
                      const std::vector<subscriber_set::part>& parts) {
  for (std::size_t i = 0; i < parts.size(); ++i)
    if (!parts[i]->empty())
      push_in_pieces({content, parts[i], nullptr, first_lane_ + i});
}

void fan_out::close_receivers(channel_lists& of,
                              const subscriber_set::part& given) {
  auto unknown = std::make_shared<const push_content>();
  if (given)
    return give_up(*services_, {unknown, given, nullptr});
  if (auto* watchers = of.listeners())
    for (const auto& x : watchers->parts())
      give_up(*services_, x);
  for (auto& x : of.receivers(false))
    give_up(*services_, {unknown, x, nullptr});
}

/// Splits the receivers of a push into smaller pushes for the same pusher
/// actor, so that no single push blocks that actor for long. This is needed for
/// long messages, and for a receiver list that has grown but cannot be spread
/// over more pushers yet.
void fan_out::push_in_pieces(push_batch all) {
  auto& uids = *all.receivers;
  // Long messages get fewer receivers per push, because they may have to be
  // encrypted for each receiver.
  auto most = std::clamp<std::size_t>(limits::push_work_bytes_max
                                        / (1 + record_bytes_of(*all.content)),
                                      1, 4 * limits::receivers_per_push_max);
  if (uids.size() <= most)
    return push_part(std::move(all));
  auto piece = std::min(most, limits::receivers_per_push_max);
  for (std::size_t i = 0; i < uids.size(); i += piece) {
    auto first = uids.begin() + static_cast<std::ptrdiff_t>(i);
    auto n = static_cast<std::ptrdiff_t>(std::min(piece, uids.size() - i));
    // Only the first piece counts toward the pusher's queue limit. So a queue
    // that accepts the first piece accepts all pieces.
    push_part(
      {all.content,
       std::make_shared<const std::vector<std::string>>(first, first + n),
       nullptr, all.lane},
      i == 0 ? 1 : 0);
  }
}

void fan_out::push_part(push_batch part, std::int64_t places) {
  // A burst of deletions must not fill a queue, which would disconnect the
  // receivers of other pushes. The applier limits these pushes instead.
  if (is_opt_in_event(*part.content))
    places = 0;
  under_way_->count.fetch_add(1);
  auto ended = [pushes = under_way_](push_batch& x, errc e) {
    pushes->count.fetch_sub(1);
    const auto& services = pushes->services;
    if (e == errc::none)
      return;
    services->traces->push_full(*x.content);
    if (e != errc::stopping)
      give_up(*services, x);
    // The push was dropped, so count its receivers as offline in the
    // metrics.
    services->stats->add(counter::pushes_parked,
                         x.receivers->size() * x.content->items.size());
  };
  services_->push(
    std::make_shared<push_delivery>(std::move(part), places, std::move(ended)));
}

} // namespace jindou::actors
