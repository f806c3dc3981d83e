#include "actors/net/loop_gate.hpp"

#include <boost/asio/co_spawn.hpp>

#include <exception>

namespace jindou::actors {

void loop_gate::spawn(waiting<void> task) const {
  boost::asio::co_spawn(*io_, std::move(task), [](const std::exception_ptr& e) {
    if (e)
      std::rethrow_exception(e);
  });
}

} // namespace jindou::actors
