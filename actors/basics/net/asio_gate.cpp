#include "actors/basics/net/asio_gate.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>

#include <exception>
#include <memory>

namespace jindou::actors {

namespace {

class asio_timer final : public loop_timer {
public:
  asio_timer(boost::asio::io_context& io, loop_gate::clock::time_point deadline)
      : timer_(io, deadline) {
    // nop
  }

  waiting<void> wait() override {
    return timer_.async_wait(
      boost::asio::redirect_error(boost::asio::use_awaitable, ignored_));
  }

  void cancel() override {
    timer_.cancel();
  }

private:
  boost::asio::steady_timer timer_;
  boost::system::error_code ignored_;
};

} // namespace

void asio_gate::post(std::function<void()> f) {
  const std::lock_guard guard{mx_};
  if (io_ != nullptr)
    boost::asio::post(*io_, std::move(f));
}

void asio_gate::close() {
  const std::lock_guard guard{mx_};
  io_ = nullptr;
}

void asio_gate::post_after(std::chrono::nanoseconds delay,
                           std::function<void()> f) {
  auto timer = std::make_shared<boost::asio::steady_timer>(*io_, delay);
  timer->async_wait(
    [timer, run = std::move(f)](const boost::system::error_code&) { run(); });
}

std::unique_ptr<loop_timer> asio_gate::make_timer(clock::time_point deadline) {
  return std::make_unique<asio_timer>(*io_, deadline);
}

void asio_gate::start(waiting<void> task) {
  auto rethrow = [](const std::exception_ptr& e) {
    if (e)
      std::rethrow_exception(e);
  };
  boost::asio::post(*io_, [io = io_, rethrow, x = std::move(task)]() mutable {
    boost::asio::co_spawn(*io, std::move(x), rethrow);
  });
}

} // namespace jindou::actors
