#include "apps/node/signal_watch.hpp"

#include "configs/src/command_line.hpp"
#include "messages/scheduling/thread_names.hpp"

#include <spdlog/spdlog.h>

#include <cstdlib>
#include <memory>
#include <utility>

namespace jindou::app {

namespace {

/// Returns the signals that stop the node: SIGTERM and SIGINT.
sigset_t end_signals() {
  sigset_t set;
  sigemptyset(&set);
  sigaddset(&set, SIGTERM);
  sigaddset(&set, SIGINT);
  return set;
}

/// The log can be what hangs, so the exit waits for this line only briefly.
void log_late_shutdown(std::shared_ptr<spdlog::logger> to,
                       std::string awaited) {
  std::promise<void> done;
  const auto logged = done.get_future();
  std::thread{[logger = std::move(to), what = std::move(awaited),
               end = std::move(done)]() mutable {
    scheduling::name_this_thread("stop-log");
    logger->error(
      "[shutdown-late] the shutdown has exceeded node.shutdown-time "
      "while waiting for {}. The node exits now. All acknowledged "
      "data is on disk.",
      what);
    end.set_value();
  }}.detach();
  logged.wait_for(std::chrono::seconds{1});
}

} // namespace

sigset_t block_signals() {
  auto set = end_signals();
  sigaddset(&set, SIGHUP);
  pthread_sigmask(SIG_BLOCK, &set, nullptr);
  std::signal(SIGPIPE, SIG_IGN);
  return set;
}

std::thread watch_start(std::future<void> started) {
  // Install handlers, because process 1 of a container ignores these signals by
  // default.
  for (auto s : {SIGTERM, SIGINT})
    std::signal(s, [](int got) { std::_Exit(128 + got); });
  return std::thread{[started = std::move(started)] {
    scheduling::name_this_thread("start-signals");
    auto set = end_signals();
    pthread_sigmask(SIG_UNBLOCK, &set, nullptr);
    started.wait();
  }};
}

void watch_stop(std::chrono::nanoseconds budget,
                std::function<std::string()> awaited) {
  // The thread has its own logger, because the shutdown ends the logging.
  std::thread{[set = end_signals(), budget, state = std::move(awaited),
               logger = spdlog::default_logger()] {
    scheduling::name_this_thread("stop-signals");
    using clock = std::chrono::steady_clock;
    auto end = clock::now() + budget + std::chrono::seconds{1};
    int got = -1;
    // Wait in a loop, because SIGCONT or an attaching debugger interrupts the
    // wait.
    while (got < 0 && clock::now() < end) {
      timespec limit{1, 0};
      got = sigtimedwait(&set, nullptr, &limit);
    }
    if (got < 0)
      log_late_shutdown(logger, state());
    std::_Exit(got > 0 ? 128 + got : configs::exit_failed);
  }}.detach();
}

} // namespace jindou::app
