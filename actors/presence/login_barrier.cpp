#include "actors/presence/login_barrier.hpp"

#include <utility>

namespace jindou::actors {

login_barrier::login_barrier(std::function<void(reply_ptr<void>)> ask)
    : ask_(std::move(ask)) {
  // nop
}

void login_barrier::wait(reply_ptr<void> passed) {
  std::unique_lock guard{mx_};
  waiting_.push_back(std::move(passed));
  if (!under_way_)
    ask_for_waiting(std::move(guard));
}

void login_barrier::ask_for_waiting(guard_type guard) {
  under_way_ = !waiting_.empty();
  if (!under_way_)
    return;
  auto all = std::exchange(waiting_, {});
  guard.unlock();
  ask_(make_reply<void>(
    [weak = weak_from_this(), all = std::move(all)](result<void> x) {
      for (auto& one : all)
        one->answer(x);
      if (auto self = weak.lock())
        self->ask_for_waiting(std::unique_lock{self->mx_});
    }));
}

} // namespace jindou::actors
