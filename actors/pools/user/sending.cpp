#include "actors/pools/user/sending.hpp"

#include "actors/pools/user/user.hpp"
#include "messages/limits.hpp"

#include <chrono>

namespace jindou::actors {

std::shared_ptr<const void> sending::holder() const {
  if (more.empty())
    return from;
  auto all = std::make_shared<std::vector<user_delivery_ptr>>(more);
  all->push_back(from);
  return all;
}

void sending::answer_all_but(const user_delivery_ptr& rest) const {
  if (from != rest)
    from->answer(errc::none);
  for (auto& x : more)
    if (x != rest)
      x->answer(errc::none);
}

/// Takes the SENDs that follow each other, across the batches of one session.
void user_state::collect_sends(pace pace) {
  const auto& session = queue_.current()->content.from;
  sending_ = std::make_unique<sending>();
  sending_->self = this;
  sending_->from = queue_.current();
  sending_->who = session->identity();
  sending_->late = pace == pace::late;
  auto& frames = sending_->frames;
  for (;;) {
    while (auto* f = queue_.take_if<wire::send_frame>())
      frames.push_back(f);
    if (pace != pace::free || frames.size() >= limits::frames_per_batch_max
        || !queue_.turn_to_more_sends())
      return;
    sending_->more.push_back(queue_.current());
  }
}

void user_state::run_sending() {
  const auto now = std::chrono::steady_clock::now();
  if (sending_->taken_us == 0)
    sending_->taken_us = now.time_since_epoch() / std::chrono::microseconds{1};
  if (services_->on_send->run(*sending_, now).what == step::kind::pending)
    return;
  if (sending_->last)
    sending_->answer_all_but(queue_.current());
  sending_ = nullptr;
}

} // namespace jindou::actors
