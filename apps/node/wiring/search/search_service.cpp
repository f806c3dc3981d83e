#include "apps/node/wiring/search/search_service.hpp"

#include "messages/chat/users/exempt_users.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace jindou::app {

namespace {

constexpr std::size_t queued_searches_max = 128;

/// A search scans for this time. Then the next user has a turn.
constexpr std::chrono::microseconds search_turn_time{500};

/// The pause between two rounds of the index. It is not longer than the default
/// of `storage.cut-age`, so that few log entries are trimmed unread.
constexpr std::chrono::milliseconds index_round_pause{500};

/// While searches are waiting, the index gets a turn after each such time.
constexpr std::chrono::milliseconds index_turn_interval{100};

/// The longest time for which a search lets the index catch up.
constexpr std::chrono::nanoseconds catch_up_time_max = std::chrono::seconds{3};

} // namespace

search_service::search_service(actors::service_context& context,
                               search_parts parts)
    : context_(context),
      parts_(std::move(parts)),
      source_(context),
      index_(parts_.index, source_, parts_.health, *parts_.counters) {
  publish();
}

actors::rate search_service::user_share(const std::string& uid) const {
  if (is_exempt(*parts_.config, uid))
    return {};
  const auto& x = parts_.config->client_api;
  return search_turns::share_of({x.calls_per_second, x.call_burst});
}

std::int64_t search_service::now_ms() const {
  return context_.now().time_since_epoch() / std::chrono::milliseconds{1};
}

void search_service::ask(text_search x) {
  const auto wait_ms = turns_.wait_ms(x.user, user_share(x.user), now_ms());
  if (wait_ms == 0 && turns_.size() < queued_searches_max) {
    turns_.add({std::move(x), context_.now()});
    return context_.wake();
  }
  parts_.counters->add(counter::searches_rejected);
  if (wait_ms == 0)
    x.answer->answer(errc::busy);
  else
    x.answer->answer(text_hits{.page = {}, .wait_ms = wait_ms});
}

void search_service::publish() {
  parts_.status = std::make_shared<const search_status>(index_.status());
  context_.set_backlog(index_.status().lag + turns_.size());
}

/// Gives a search one turn. The catch-up of the index serves all users, so the
/// turn begins only with the scan.
actors::waiting<void> search_service::serve(queued_search x) {
  const auto stop = context_.stop_token();
  const auto is_after = [&](std::chrono::nanoseconds time) {
    return stop.stop_requested() || context_.now() >= x.asked + time;
  };
  const auto time_max = parts_.config->search.time_max;
  std::optional<clock::time_point> began;
  const storage::search_deadlines until{
    [&] { return is_after(std::min(time_max / 2, catch_up_time_max)); },
    [&] {
      const auto now = context_.now();
      began = began.value_or(now);
      return now >= *began + search_turn_time || is_after(time_max);
    }};
  auto found
    = co_await source_.run(index_.search(x.request.query, until, x.progress));
  const auto used = std::chrono::ceil<search_turns::tick>(
    began ? context_.now() - *began : clock::duration{});
  const auto user = x.request.user;
  turns_.charge(user, used, user_share(user), now_ms());
  if (!found && found.error() == errc::unknown && !is_after(time_max))
    co_return turns_.end_turn(user, std::move(x));
  turns_.end_turn(user, std::nullopt);
  publish();
  parts_.counters->add(found ? counter::searches : counter::searches_rejected);
  x.request.answer->answer(std::move(found));
}

/// Gives the index one turn. Returns true if it has more to do.
actors::waiting<bool> search_service::update_index(clock::time_point end) {
  auto more = co_await source_.run(index_.step());
  while (more && context_.now() < end)
    more = co_await source_.run(index_.step());
  publish();
  if (index_.is_open())
    context_.note_success();
  else
    context_.note_error("cannot use the file of the search index");
  co_return more;
}

actors::waiting<void> search_service::run() {
  auto due = context_.now();
  auto turn_ended = due;
  for (;;) {
    // Also without a pause, new searches join the queue before the next turn.
    const auto next_turn = turns_.size() == 0 ? due : context_.now();
    co_await context_.wait_for_work(next_turn);
    const auto has_search = turns_.size() != 0;
    if (has_search) {
      auto next = turns_.take();
      co_await serve(std::move(next));
    }
    const auto now = context_.now();
    if (now < due || (has_search && now < turn_ended + index_turn_interval))
      continue;
    // A longer turn follows a long search, so that removals never starve.
    const auto end
      = now + std::max<clock::duration>(now - due, index_turn_interval) / 5;
    const auto more = co_await update_index(end);
    turn_ended = context_.now();
    due = more ? turn_ended : turn_ended + index_round_pause;
  }
}

actors::waiting<void> search_service::finish() {
  index_.save();
  co_return;
}

} // namespace jindou::app
