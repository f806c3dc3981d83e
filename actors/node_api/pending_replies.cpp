#include "actors/node_api/pending_replies.hpp"

namespace jindou::actors {

struct reply_slots::state {
  state(std::shared_ptr<loop_gate> loop,
        std::chrono::steady_clock::time_point deadline, std::size_t n)
      : gate(std::move(loop)),
        timer(gate->make_timer(deadline)),
        left(n),
        several(n == 1 ? 0 : n),
        values(n == 1 ? &single : several.data(), n) {
    // nop
  }

  std::shared_ptr<loop_gate> gate;
  std::unique_ptr<loop_timer> timer;
  std::size_t left;
  /// Most calls wait for one reply, whose slot needs no allocation.
  std::any single;
  std::vector<std::any> several;
  std::span<std::any> values;
};

void reply_slots::writer::operator()(std::any value) const {
  gate->post([weak = slots, i = index, x = std::move(value)]() mutable {
    auto here = weak.lock();
    if (!here || here->values[i].has_value())
      return;
    here->values[i] = std::move(x);
    if (--here->left == 0)
      here->timer->cancel();
  });
}

reply_slots::reply_slots(const std::shared_ptr<loop_gate>& loop,
                         std::chrono::steady_clock::time_point deadline,
                         std::size_t n)
    : state_(std::make_shared<state>(loop, deadline, n)) {
  // nop
}

reply_slots::writer reply_slots::writer_of(std::size_t i) const {
  return {state_->gate, state_, i};
}

waiting<void> reply_slots::wait() const {
  if (state_->left > 0)
    co_await state_->timer->wait();
}

std::span<std::any> reply_slots::values() const {
  return state_->values;
}

} // namespace jindou::actors
