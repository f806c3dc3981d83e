#include "apps/node/search/search_service.hpp"

#include "apps/node/replicas/local_replicas.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/search/search_payload.hpp"

#include <algorithm>
#include <utility>

namespace jindou::app {

namespace {

constexpr std::size_t queued_searches_max = 128;

/// The pause between two rounds of the index. It is not longer than the default
/// of `storage.cut-age`, so that few log entries are trimmed unread.
constexpr std::chrono::milliseconds index_pause{500};

/// While searches are waiting, the index gets a turn after each such time.
constexpr std::chrono::milliseconds index_turn_interval{100};

/// The longest time for which a search lets the index catch up.
constexpr std::chrono::nanoseconds catch_up_time_max = std::chrono::seconds{3};

storage::index_options index_options_of(const option_values& config,
                                        const local_replicas& replicas) {
  const auto& store = replicas.lineage();
  auto now = [] {
    return whole_ms(std::chrono::system_clock::now().time_since_epoch());
  };
  // The index pauses before the store does, so that it causes no rejections.
  auto free_min = config.storage.free_bytes_min;
  return {
    config.node.data_dir,
    store.data_uuid + ' ' + std::to_string(store.restored_at),
    {search::payload_keys(config.search.keys), config.retention.expire_on},
    free_min + std::max<std::uint64_t>(free_min / 4, 64 << 20),
    now,
    [of = replicas.ages()] { return of->confirmed(); },
    [of = replicas.ages()] { return of->now(); }};
}

} // namespace

search_service::search_service(const shared_options& config,
                               local_replicas& replicas, metrics_ptr counters)
    : config_(config),
      counters_(std::move(counters)),
      source_(replicas.port()),
      index_(index_options_of(*config, replicas), source_,
             replicas.health_to_update(), *counters_),
      thread_([this](const std::stop_token& stop) { run(stop); }) {
  // nop
}

void search_service::ask(text_search x) {
  if (const std::lock_guard lock{mutex_}; queue_.size() < queued_searches_max) {
    queue_.push_back({std::move(x), clock::now()});
    wake_.notify_one();
    return;
  }
  counters_->add(counter::searches_rejected);
  x.answer->answer(errc::busy);
}

search_status search_service::status() const {
  const std::lock_guard lock{mutex_};
  return status_;
}

/// Publishes the status, and waits for the next search.
std::optional<search_service::queued>
search_service::take(const std::stop_token& stop, clock::time_point until) {
  std::unique_lock lock{mutex_};
  status_ = index_.status();
  auto has_search = [this] { return !queue_.empty(); };
  if (clock::now() < until)
    wake_.wait_until(lock, stop, until, has_search);
  if (!has_search())
    return std::nullopt;
  auto res = std::move(queue_.front());
  queue_.pop_front();
  return res;
}

void search_service::serve(const queued& x, const std::stop_token& stop) {
  auto after = [&](std::chrono::nanoseconds time) {
    return [&stop, end = x.asked + time] {
      return stop.stop_requested() || clock::now() >= end;
    };
  };
  auto time_max = config_->search.time_max;
  auto found = index_.search(
    x.request.query,
    {after(std::min(time_max / 2, catch_up_time_max)), after(time_max)});
  counters_->add(found ? counter::searches : counter::searches_rejected);
  x.request.answer->answer(std::move(found));
}

void search_service::run(const std::stop_token& stop) {
  auto due = clock::now();
  auto turn_ended = due;
  while (!stop.stop_requested()) {
    auto next = take(stop, due);
    if (next)
      serve(*next, stop);
    auto now = clock::now();
    if (now < due || (next && now < turn_ended + index_turn_interval))
      continue;
    // A longer turn follows a long search, so that removals never starve.
    auto end
      = now + std::max<clock::duration>(now - due, index_turn_interval) / 5;
    auto more = index_.step();
    while (more && clock::now() < end)
      more = index_.step();
    turn_ended = clock::now();
    due = more ? turn_ended : turn_ended + index_pause;
  }
  index_.save();
}

} // namespace jindou::app
