#pragma once

#include "messages/scheduling/busy_time.hpp"

#include <cstddef>
#include <memory>
#include <vector>

namespace jindou::app {

/// The busy times of the threads that serve sockets.
struct loop_times {
  std::vector<scheduling::busy_time_ptr> gateway;
  /// It is empty if the client API is off.
  std::vector<scheduling::busy_time_ptr> client_api;
  scheduling::busy_time_ptr manager_api
    = std::make_shared<scheduling::busy_time>();
  scheduling::busy_time_ptr webhooks
    = std::make_shared<scheduling::busy_time>();
  std::vector<scheduling::busy_time_ptr> pushes;
};

/// Returns the times of `threads` threads.
inline std::vector<scheduling::busy_time_ptr>
make_busy_times(std::size_t threads) {
  std::vector<scheduling::busy_time_ptr> res(threads);
  for (auto& x : res)
    x = std::make_shared<scheduling::busy_time>();
  return res;
}

} // namespace jindou::app
