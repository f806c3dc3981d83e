#pragma once

#include "actors/basics/net/asio_gate.hpp"
#include "actors/node_api/node_call.hpp"

#include <memory>
#include <optional>
#include <utility>

namespace jindou::test {

/// Lets a test call the coroutines of the node API like functions.
class call_runner {
public:
  explicit call_runner(actors::node_port& port) : port_(port) {
    // nop
  }

  call_runner(const call_runner&) = delete;

  ~call_runner() {
    gate_->close();
  }

  actors::node_call call(actors::node_call::clock::duration timeout
                         = limits::request_deadline) const {
    return {port_, gate_, timeout};
  }

  /// Blocks until `task` has ended, and returns its result.
  template <class T>
  T run(actors::waiting<T> task) {
    std::optional<T> res;
    start(store_result(std::move(task), res));
    for (io_.restart(); !res;)
      io_.run_one();
    return *std::move(res);
  }

  /// Starts `task`. It proceeds during later calls of `run`.
  void start(actors::waiting<void> task) const {
    gate_->start(std::move(task));
  }

  std::shared_ptr<actors::loop_gate> gate() const {
    return gate_;
  }

private:
  template <class T>
  static actors::waiting<void> store_result(actors::waiting<T> task,
                                            std::optional<T>& to) {
    auto res = co_await std::move(task);
    to.emplace(std::move(res));
  }

  actors::node_port& port_;
  boost::asio::io_context io_{1};
  std::shared_ptr<actors::asio_gate> gate_
    = std::make_shared<actors::asio_gate>(io_);
};

} // namespace jindou::test
