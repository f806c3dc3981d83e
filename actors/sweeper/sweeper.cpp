#include "actors/sweeper/sweeper.hpp"

#include "actors/inspection/census/queue_loads.hpp"
#include "messages/metrics/counter.hpp"

#include <caf/send.hpp>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <string>

namespace jindou::actors {

namespace {

/// How long an actor stays whose name anybody may have made up: who goes on to
/// ask for it need not have it made anew each time.
constexpr std::chrono::nanoseconds passing_time = std::chrono::seconds{1};

} // namespace

sweeper_actor::behavior_type
sweeper(sweeper_actor::stateful_pointer<sweeper_state> self,
        sweeper_options options) {
  self->state.start(std::move(options));
  return {
    [self](atom::tick) { self->state.on_tick(); },
  };
}

/// For people who read since when something is wrong.
static std::int64_t wall_ms() {
  using namespace std::chrono;
  return duration_cast<milliseconds>(system_clock::now().time_since_epoch())
    .count();
}

/// The steady clock, by which leases count, unless a test has its own.
std::int64_t sweeper_state::clock_ns() const {
  return self_->clock().now().time_since_epoch().count();
}

void sweeper_state::start(sweeper_options options) {
  options_ = std::move(options);
  next_scan_ns_
    = clock_ns() + options_.config->message_retry.scan_interval.count();
  self_->delayed_send(self_, std::chrono::seconds{1}, atom::tick::value);
}

/// Probes the actors of one directory.
template <class Directory>
void sweeper_state::sweep(const Directory& dir, std::string_view pool,
                          std::chrono::nanoseconds idle_time, bool remind_all) {
  if (options_.memory->last() != memory_gate::level::normal)
    idle_time = passing_time;
  auto is_idle = [&](const lease& x) {
    auto stays = x.passing ? passing_time : idle_time;
    return now_ns_ - x.last_active_ns.load() > stays.count();
  };
  auto needs_care = [&](const lease& x) {
    return remind_all || x.depth() > 0 || is_idle(x) || x.running_since_ns != 0;
  };
  dir.for_each_if(needs_care, [&](const std::string& key, const auto& ref) {
    auto waits = ref.lease->depth() > 0;
    if (remind_all || waits)
      caf::anon_send(ref.handle, atom::tick::value);
    if (!waits && is_idle(*ref.lease))
      caf::anon_send(ref.handle, atom::idle::value);
    watch(*ref.lease, pool, key);
  });
}

/// Reports a turn that runs for too long, once.
void sweeper_state::watch(const lease& who, std::string_view pool,
                          const std::string& key) {
  auto since = who.running_since_ns.load(std::memory_order_relaxed);
  if (since == 0
      || now_ns_ - since <= options_.config->scheduler.handler_time.count())
    return;
  std::pair<const lease*, std::int64_t> turn{&who, since};
  overdue_.push_back(turn);
  if (std::find(reported_.begin(), reported_.end(), turn) != reported_.end())
    return;
  options_.stats->add(counter::turns_overdue);
  spdlog::warn("[turn-overdue] {} {} has been in one scheduler run for {} ms. "
               "A handler may be blocked.",
               pool, key, (now_ns_ - since) / 1'000'000);
}

void sweeper_state::on_tick() {
  now_ns_ = clock_ns();
  auto scan = now_ns_ >= next_scan_ns_;
  if (scan)
    next_scan_ns_
      = now_ns_ + options_.config->message_retry.scan_interval.count();
  overdue_.clear();
  options_.memory->measure();
  sweep(*options_.users, "user", options_.config->user.idle_time, scan);
  sweep(*options_.channels, "channel", options_.config->channel.idle_time,
        false);
  options_.pushers->look([&](std::size_t number, const lease& lease) {
    watch(lease, "pusher", std::to_string(number));
  });
  reported_.swap(overdue_);
  if (auto* x = options_.watching.get(); x != nullptr && x->is_due(now_ns_))
    x->look(now_ns_, wall_ms(),
            inspection::loads_of(*options_.users, *options_.channels,
                                 *options_.pushers));
  self_->delayed_send(self_, std::chrono::seconds{1}, atom::tick::value);
}

} // namespace jindou::actors
