#include "apps/node/search/search_service.hpp"

#include "actors/basics/steady_ms.hpp"
#include "apps/node/replicas/local_replicas.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/search/search_payload.hpp"
#include "messages/users/exempt_users.hpp"

#include <algorithm>
#include <utility>

namespace jindou::app {

namespace {

constexpr std::size_t queued_searches_max = 128;

/// A search scans for this time. Then the next user has a turn.
constexpr std::chrono::microseconds search_turn_time{500};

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

actors::rate search_service::user_share(const std::string& uid) const {
  if (is_exempt(*config_, uid))
    return {};
  const auto& x = config_->client_api;
  return search_turns::share_of({x.calls_per_second, x.call_burst});
}

void search_service::ask(text_search x) {
  std::unique_lock lock{mutex_};
  const auto wait_ms
    = turns_.wait_ms(x.user, user_share(x.user), actors::steady_ms());
  if (wait_ms == 0 && turns_.size() < queued_searches_max) {
    turns_.add({std::move(x), clock::now()});
    wake_.notify_one();
    return;
  }
  lock.unlock();
  counters_->add(counter::searches_rejected);
  if (wait_ms == 0)
    x.answer->answer(errc::busy);
  else
    x.answer->answer(text_hits{.page = {}, .wait_ms = wait_ms});
}

search_status search_service::status() const {
  const std::lock_guard lock{mutex_};
  return status_;
}

/// Publishes the status, and waits for the next search.
std::optional<queued_search> search_service::take(const std::stop_token& stop,
                                                  clock::time_point until) {
  std::unique_lock lock{mutex_};
  status_ = index_.status();
  auto has_search = [this] { return turns_.size() != 0; };
  if (clock::now() < until)
    wake_.wait_until(lock, stop, until, has_search);
  if (!has_search())
    return std::nullopt;
  return turns_.take();
}

/// Gives a search one turn. The catch-up of the index serves all users, so the
/// turn begins only with the scan.
void search_service::serve(queued_search x, const std::stop_token& stop) {
  const auto is_after = [&](std::chrono::nanoseconds time) {
    return stop.stop_requested() || clock::now() >= x.asked + time;
  };
  const auto time_max = config_->search.time_max;
  std::optional<clock::time_point> began;
  const storage::search_deadlines until{
    [&] { return is_after(std::min(time_max / 2, catch_up_time_max)); },
    [&] {
      const auto now = clock::now();
      began = began.value_or(now);
      return now >= *began + search_turn_time || is_after(time_max);
    }};
  auto found = index_.search(x.request.query, until, x.progress);
  const auto used = std::chrono::ceil<search_turns::tick>(
    began ? clock::now() - *began : clock::duration{});
  const auto continues
    = !found && found.error() == errc::unknown && !is_after(time_max);
  const auto user = x.request.user;
  const auto answer = x.request.answer;
  std::unique_lock lock{mutex_};
  turns_.charge(user, used, user_share(user), actors::steady_ms());
  if (continues)
    return turns_.end_turn(user, std::move(x));
  turns_.end_turn(user, std::nullopt);
  lock.unlock();
  counters_->add(found ? counter::searches : counter::searches_rejected);
  answer->answer(std::move(found));
}

void search_service::run(const std::stop_token& stop) {
  auto due = clock::now();
  auto turn_ended = due;
  while (!stop.stop_requested()) {
    auto next = take(stop, due);
    const auto has_searched = next.has_value();
    if (next)
      serve(*std::move(next), stop);
    auto now = clock::now();
    if (now < due || (has_searched && now < turn_ended + index_turn_interval))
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
