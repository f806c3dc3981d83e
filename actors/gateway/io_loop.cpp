#include "actors/gateway/io_loop.hpp"

#include "actors/basics/log.hpp"
#include "actors/basics/steady_ms.hpp"
#include "actors/gateway/client_session.hpp"
#include "actors/gateway/close_waves.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/scheduling/local_queue.hpp"

#include <algorithm>
#include <iterator>
#include <pthread.h>
#include <utility>

namespace asio = boost::asio;

namespace jindou::actors {

namespace {

/// Every session is swept this often within its idle time, and within the time
/// after which a quiet WebSocket gets a ping.
constexpr std::int64_t sweeps_per_idle_time = 8;
constexpr std::int64_t sweeps_per_ping_time = 4;

/// So much of a uid that was refused, or of what is no address, is in the log.
constexpr std::size_t named_bytes = 64;

/// Who sends now and then is protected for so long behind a SEND.
constexpr std::int64_t others_stay_ms = 1'000;

/// Another thread writes to at most this many sockets itself.
constexpr std::size_t direct_writes_max = 8;

/// While low-rate senders are active, a push to more sessions than this is
/// written in slices of this size. Their reads and responses come between the
/// slices. This costs about 15 % of the highest fan-out throughput.
constexpr std::size_t slice_sessions = 32;

/// At first, the slices are smaller, and the thread yields after each.
/// Otherwise the log writer can wait for this core for milliseconds. The time
/// limit keeps the throughput on a busy machine, where each yield takes long.
constexpr std::size_t small_slice_sessions = 8;
constexpr std::int64_t small_slices_ms = 30;

/// The watchers of a chat are always written in slices, of about 0.1 ms.
constexpr std::size_t slice_watchers = 16;

/// How long the stand-in of the thread waits for events at a time.
constexpr int stand_in_poll_ms = 5;

} // namespace

io_loop::io_loop(std::shared_ptr<gateway_state> state)
    : state_(std::move(state)),
      read_buffer_(std::make_unique<std::array<std::byte, 64 << 10>>()),
      bulk_({}) {
  size_bulk_window();
}

io_loop::~io_loop() = default;

void io_loop::start(std::size_t number) {
  poller_.every(options().sweep_interval, [this] { sweep(); });
  const auto& all = options().busy_times;
  auto awake = number < all.size() ? all[number]
                                   : std::make_shared<scheduling::busy_time>();
  thread_ = std::thread{[this, time = std::move(awake)] { run(*time); }};
}

/// The actors run outside the lock of the poller. So another thread can serve
/// the sockets if one of their handlers is slow.
void io_loop::run(scheduling::busy_time& awake) {
  pthread_setname_np(pthread_self(), "jindou-gateway");
  auto chosen = options().ready_actors;
  chosen.stand_in = [this] { poller_.poll(stand_in_poll_ms, [] {}); };
  scheduling::local_queue ready{std::move(chosen)};
  const std::function between = [&ready] { ready.hand_over_if_due(); };
  awake.begin();
  while (running_) {
    poller_.poll(-1, between, &awake);
    ready.run();
    if (yields_.exchange(false, std::memory_order_relaxed))
      std::this_thread::yield();
  }
  awake.end();
}

void io_loop::stop() {
  if (!thread_.joinable())
    return;
  poller_.post([this] {
    while (!sessions_.empty())
      sessions_.back()->shut();
    // These hold sessions and listeners, which keep this loop alive.
    watched_.clear();
    logins_.clear();
    at_next_sweep_.clear();
    bulk_.clear();
    running_ = false;
  });
  thread_.join();
  std::vector<session_ptr> dirty;
  std::deque<session_ptr> fanned_out;
  slice_queue<session_ptr> watchers;
  std::vector<std::shared_ptr<session_port>> unreported;
  std::lock_guard guard{mx_};
  stopped_ = true;
  dirty.swap(dirty_);
  fanned_out.swap(fanned_out_);
  std::swap(watchers, watchers_);
  unreported.swap(unreported_);
}

// -- any thread ---------------------------------------------------------------

void io_loop::wake(std::vector<session_ptr> dirty) {
  auto in_slices = dirty.size() > slice_sessions && others_send(steady_ms());
  std::unique_lock guard{mx_};
  if (stopped_)
    return;
  if (in_slices) {
    if (fanned_out_.empty())
      small_slices_until_ms_ = steady_ms() + small_slices_ms;
    for (auto& x : dirty)
      if (!static_cast<session_port&>(*x).awaits_slice.exchange(true))
        fanned_out_.push_back(std::move(x));
  } else if (dirty_.empty()) {
    dirty_.swap(dirty);
  } else {
    std::ranges::move(dirty, std::back_inserter(dirty_));
  }
  if (posted_)
    return;
  auto few = dirty_.size() + fanned_out_.size() <= direct_writes_max;
  guard.unlock();
  if (!few || !scheduling::defer(shared_from_this()))
    hand_over();
}

void io_loop::wake_watchers(std::vector<session_ptr> dirty) {
  if (dirty.size() <= direct_writes_max)
    return wake(std::move(dirty));
  std::unique_lock guard{mx_};
  if (!stopped_)
    watchers_.add(std::move(dirty));
  guard.unlock();
  hand_over();
}

void io_loop::run_here() {
  std::unique_lock guard{mx_};
  if (posted_ || stopped_)
    return;
  guard.unlock();
  if (!poller_.try_run([this] { flush(); }))
    hand_over();
}

void io_loop::hand_over() {
  std::unique_lock guard{mx_};
  if (stopped_ || std::exchange(posted_, true))
    return;
  guard.unlock();
  poller_.post([this] { flush(); });
}

bool io_loop::adopt(descriptor socket, const asio::ip::tcp::endpoint& peer,
                    listener_kind kind,
                    std::shared_ptr<upgraded_socket> upgraded) {
  if (!state_->gate.enter(state_->origin_of(peer.address()))) {
    stats().add(counter::connections_refused);
    return false;
  }
  stats().add(counter::connections_accepted);
  // The nodes count from far apart, so that a `session_id` names one session of
  // a user in the whole cluster, although it lacks the bits of the node.
  const auto first = (std::uint64_t{options().node} - 1) << 26;
  auto id = connection_id_of(options().node, options().boot,
                             first + ++state_->accepted);
  auto x = std::make_shared<client_session>(shared_from_this(), id,
                                            std::move(socket), peer, kind);
  poller_.post([this, x, rest = std::move(upgraded)] {
    x->index = sessions_.size();
    sessions_.push_back(x);
    x->start(rest.get());
    if (after_last_wave_)
      x->dismiss();
  });
  return true;
}

/// The round that runs the first task may have polled before this call.
void io_loop::check_input(std::function<void()> on_rest) {
  auto check = [this, f = std::move(on_rest)] {
    const auto now = steady_ms();
    if (std::ranges::any_of(sessions_,
                            [now](auto& x) { return x->has_input(now); }))
      f();
  };
  poller_.post([this, next = std::move(check)] { poller_.post(next); });
}

void io_loop::stop_reading() {
  poller_.post([this] { reading_ = false; });
}

void io_loop::close_wave(std::size_t waves_left) {
  poller_.post([this, waves_left] {
    after_last_wave_ = waves_left == 1;
    auto wave = sessions_; // A copy, because closing a session removes it.
    std::erase_if(wave, [](const auto& x) { return x->is_ending(); });
    wave.resize(close_waves::share_of(wave.size(), waves_left));
    for (auto& x : wave)
      x->dismiss();
  });
}

void io_loop::close_all(wire::reason why, std::string text,
                        std::chrono::milliseconds linger) {
  poller_.post([this, why, text = std::move(text), linger] {
    for (auto& x : sessions_)
      x->close(why, text, linger);
  });
}

void io_loop::answered_in_bulk(std::size_t n) {
  if (n > 0 && bulk_.give(n))
    wake({});
}

void io_loop::report_later(std::shared_ptr<session_port> x) {
  std::lock_guard guard{mx_};
  if (stopped_)
    return;
  unreported_.push_back(std::move(x));
  state_->gate.owe(1);
}

// -- io thread ----------------------------------------------------------------

void io_loop::complain(const std::string& remote_address, std::string_view what,
                       errc why, std::string_view uid) {
  auto others = complaints_.admit({what, why}, steady_ms());
  if (!others)
    return;
  std::string reason;
  if (why != errc::none)
    reason.append(", ").append(to_string(why));
  if (!uid.empty())
    reason.append(", user ").append(uid.substr(0, named_bytes));
  log().info(
    "[client-refused] {} was rejected: {}{} ({} similar lines suppressed)",
    remote_address, what, reason, *others);
}

void io_loop::note_unreadable(const std::string& proxy,
                              std::string_view forwarded) {
  if (auto others = complaints_.admit({"forwarded", errc::none}, steady_ms()))
    log().info("[forwarded-unreadable] {} sent '{}' in X-Forwarded-For, which "
               "is not an IP address. Check the configuration of this proxy "
               "({} similar lines suppressed)",
               proxy, forwarded.substr(0, named_bytes), *others);
}

void io_loop::watch(client_session_ptr x) {
  watched_.push_back(std::move(x));
}

void io_loop::forget(client_session& x) {
  std::swap(sessions_[x.index], sessions_.back());
  sessions_[x.index]->index = x.index;
  sessions_.pop_back(); // its caller keeps it alive
}

void io_loop::flush() {
  std::unique_lock guard{mx_};
  auto dirty = std::exchange(dirty_, {});
  auto small = !fanned_out_.empty() && steady_ms() < small_slices_until_ms_;
  yields_.store(small, std::memory_order_relaxed);
  auto slice = small ? small_slice_sessions : slice_sessions;
  for (auto n = std::min(fanned_out_.size(), slice); n > 0; --n) {
    static_cast<session_port&>(*fanned_out_.front()).awaits_slice = false;
    dirty.push_back(std::move(fanned_out_.front()));
    fanned_out_.pop_front();
  }
  watchers_.take(slice_watchers, dirty);
  posted_ = false;
  auto more = !fanned_out_.empty() || !watchers_.empty();
  guard.unlock();
  if (more)
    hand_over();
  admit_bulk();         // in front of those who have just been answered
  for (auto& x : dirty) // only our own sessions name this port
    static_cast<client_session&>(*x).flush();
}

bool io_loop::wait_in_bulk(client_session_ptr x, bool little) {
  auto waits = bulk_.wait(std::move(x), little);
  stats().add(counter::bulk_waits, waits ? 1 : 0);
  return waits;
}

void io_loop::protect_others() {
  options().senders->here_ms.store(steady_ms(), std::memory_order_relaxed);
  bulk_.protect_others(true);
}

bool io_loop::others_send(std::int64_t now_ms) const {
  return now_ms - options().senders->last_ms() <= others_stay_ms;
}

void io_loop::size_bulk_window() {
  bulk_.change(bulk_line<client_session_ptr>::bounds_of(
    config().node_window, config().bulk_window, state_->threads()));
}

void io_loop::admit_bulk() {
  while (auto x = bulk_.next())
    (*x)->go_on_in_bulk();
}

void io_loop::at_next_sweep(std::function<void()> f) {
  at_next_sweep_.push_back(std::move(f));
}

void io_loop::sweep() {
  auto now = steady_ms();
  logins_.on_tick(now);
  sweep_watched(now);
  sweep_share(now);
  bulk_.protect_others(others_send(now));
  size_bulk_window();
  admit_bulk();
  report_again();
  for (auto& f : std::exchange(at_next_sweep_, {}))
    f();
}

/// Those that wait for a login or for their end: few, and with short limits.
void io_loop::sweep_watched(std::int64_t now) {
  auto batch = std::exchange(watched_, {}); // a sweep may add to it
  std::erase_if(batch, [now](auto& x) { return !x->sweep(now); });
  watched_.insert(watched_.end(), batch.begin(), batch.end());
}

/// The part of all sessions whose turn it is.
void io_loop::sweep_share(std::int64_t now) {
  auto round = whole_ms(config().conn_idle_time) / sweeps_per_idle_time;
  if (auto ping = whole_ms(config().ws_ping_time); ping > 0)
    round = std::min(round, ping / sweeps_per_ping_time);
  auto step = options().sweep_interval.count();
  auto n = sessions_.size();
  if (round > step)
    n = n * static_cast<std::size_t>(step) / static_cast<std::size_t>(round)
        + 1;
  for (n = std::min(n, sessions_.size()); n > 0 && !sessions_.empty(); --n) {
    if (cursor_ >= sessions_.size())
      cursor_ = 0;
    auto x = sessions_[cursor_++];
    x->sweep(now);
  }
}

void io_loop::report_again() {
  std::unique_lock guard{mx_};
  auto batch = std::exchange(unreported_, {});
  guard.unlock();
  for (auto& x : batch)
    x->report_closed(); // comes back if it is not taken
  if (!batch.empty())
    state_->gate.settle(batch.size());
}

} // namespace jindou::actors
