#include "actors/http/server/http_loop.hpp"

#include "actors/basics/log.hpp"
#include "actors/http/server/http_connection.hpp"
#include "messages/raft/cache_validity.hpp"

#include <boost/asio/co_spawn.hpp>

#include <exception>
#include <pthread.h>
#include <utility>

namespace jindou::actors::http {

namespace {

void log_thrown(const std::exception_ptr& thrown) {
  try {
    if (thrown)
      std::rethrow_exception(thrown);
  } catch (const std::exception& e) {
    log().error("[http-connection-threw] an HTTP connection was closed after "
                "an exception: {}",
                e.what());
  }
}

const char* http_thread_name(const server_options& x) {
  if (x.for_clients)
    return "jindou-clients";
  return x.for_moderators ? "jindou-moderate" : "jindou-http";
}

} // namespace

http_loop::http_loop(const server_options& options, listener_limits& all,
                     std::unique_ptr<http_service> service,
                     scheduling::busy_time_ptr time)
    : shared_(all), meter_(std::move(time)) {
  shared_.options = options;
  shared_.service = std::move(service);
  shared_.gate = std::make_shared<asio_gate>(io_);
  shared_.arrivals = arrival_clock{boot_clock_ms()};
}

http_loop::~http_loop() {
  shared_.gate->close();
}

void http_loop::start() {
  thread_ = std::thread{[this] {
    pthread_setname_np(pthread_self(), http_thread_name(shared_.options));
    tick_arrivals();
    io_.run();
  }};
}

void http_loop::join() {
  if (thread_.joinable())
    thread_.join();
}

void http_loop::launch(waiting<void> task) {
  boost::asio::co_spawn(io_, std::move(task), log_thrown);
}

void http_loop::serve(const std::shared_ptr<http_connection>& x) {
  if (open_.size() >= 2 * shared_.connections)
    std::erase_if(open_, [](const auto& weak) { return weak.expired(); });
  open_.push_back(x);
  launch(x->run(x));
}

bool http_loop::has_place(http_port port) {
  const auto& o = shared_.options;
  const auto most
    = port == http_port::api ? o.connections_max : o.monitor_connections_max;
  if (shared_.connections < most)
    return true;
  std::size_t count = 0;
  std::shared_ptr<http_connection> oldest;
  for (const auto& weak : open_) {
    const auto x = weak.lock();
    if (!x || !x->is_open_at(port))
      continue;
    ++count;
    if (!oldest && x->is_anonymous())
      oldest = x;
  }
  if (count >= most && oldest)
    oldest->evict();
  return count < most || oldest;
}

void http_loop::tick_arrivals() {
  const auto now = boot_clock_ms();
  shared_.arrivals.tick(now);
  meter_.update();
  std::erase_if(shared_.busy, [now](const auto& weak) {
    const auto x = weak.lock();
    return !x || !x->note_arrivals(now);
  });
  arrival_timer_.expires_after(
    std::chrono::milliseconds{arrival_clock::period_ms});
  arrival_timer_.async_wait([this](boost::system::error_code ec) {
    if (!ec)
      tick_arrivals();
  });
}

void http_loop::begin_stop() {
  shared_.stopping = true;
  stop_at_ = std::chrono::steady_clock::now() + shared_.options.times.stop;
  await_end();
}

void http_loop::await_end() {
  if (shared_.connections == 0
      || std::chrono::steady_clock::now() >= stop_at_) {
    io_.stop();
    return;
  }
  for (const auto& x : open_)
    if (auto connection = x.lock())
      connection->finish();
  tick_.expires_after(std::chrono::milliseconds{5});
  tick_.async_wait([this](boost::system::error_code) { await_end(); });
}

} // namespace jindou::actors::http
