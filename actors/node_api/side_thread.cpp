#include "actors/node_api/side_thread.hpp"

#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>

#include <exception>
#include <optional>
#include <pthread.h>
#include <unistd.h>

namespace jindou::actors {

namespace {

/// As a service of its loop, the thread ends before the loop is destroyed.
class side_thread final : public boost::asio::execution_context::service {
public:
  static inline boost::asio::execution_context::id id;

  explicit side_thread(boost::asio::execution_context& loop)
      : service(loop), pool(std::in_place, 1) {
    boost::asio::post(
      *pool, [] { pthread_setname_np(pthread_self(), "jindou-side"); });
  }

  std::optional<boost::asio::thread_pool> pool;

private:
  void shutdown() override {
    pool.reset();
  }
};

/// The reply that the work owns reports the failure when it is destroyed.
void run_or_drop(const std::function<void()>& work) {
  try {
    work();
  } catch (const std::exception&) {
    return;
  }
}

} // namespace

void lower_priority_of_this_thread() {
  // It still gets a tenth of the share of another thread.
  constexpr int nice_steps = 10;
  // On Linux, each thread has its own value. A failure costs only latency.
  [[maybe_unused]] thread_local const auto done = ::nice(nice_steps);
}

void post_to_side_thread(boost::asio::execution_context& loop,
                         std::function<void()> work) {
  run_or_drop([&] {
    boost::asio::post(*boost::asio::use_service<side_thread>(loop).pool,
                      [work = std::move(work)] { run_or_drop(work); });
  });
}

} // namespace jindou::actors
