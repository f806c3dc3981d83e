#include "actors/net/loop_gate.hpp"

#include <boost/asio/co_spawn.hpp>

#include <exception>

namespace jindou::actors {

void loop_gate::spawn(waiting<void> task) const {
  auto rethrow = [](const std::exception_ptr& e) {
    if (e)
      std::rethrow_exception(e);
  };
  boost::asio::post(*io_, [io = io_, rethrow, x = std::move(task)]() mutable {
    boost::asio::co_spawn(*io, std::move(x), rethrow);
  });
}

} // namespace jindou::actors
