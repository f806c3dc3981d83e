#include "actors/node_api/call_loop.hpp"

namespace jindou::actors {

call_loop::call_loop(node_port& port) : port_(port) {
  forever_.async_wait([](const boost::system::error_code&) {});
}

call_loop::~call_loop() {
  gate_->close();
}

bool call_loop::idle_until(node_call::clock::time_point time,
                           const std::stop_token& stop) {
  // The loop itself measures only whole milliseconds, but a timer is exact.
  boost::asio::steady_timer timer{io_, time};
  auto due = false;
  timer.async_wait([&due](const boost::system::error_code&) { due = true; });
  const std::stop_callback wake{stop, [this] { gate_->post([] {}); }};
  while (!due) {
    if (stop.stop_requested())
      timer.cancel();
    io_.run_one();
  }
  return !stop.stop_requested();
}

} // namespace jindou::actors
