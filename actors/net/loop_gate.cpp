#include "actors/net/loop_gate.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/steady_timer.hpp>

#include <exception>
#include <memory>

namespace jindou::actors {

void loop_gate::post_after(std::chrono::nanoseconds delay,
                           std::function<void()> f) const {
  auto timer = std::make_shared<boost::asio::steady_timer>(*io_, delay);
  timer->async_wait(
    [timer, run = std::move(f)](const boost::system::error_code&) { run(); });
}

void loop_gate::start(waiting<void> task) const {
  auto rethrow = [](const std::exception_ptr& e) {
    if (e)
      std::rethrow_exception(e);
  };
  boost::asio::post(*io_, [io = io_, rethrow, x = std::move(task)]() mutable {
    boost::asio::co_spawn(*io, std::move(x), rethrow);
  });
}

} // namespace jindou::actors
