#pragma once

#include "actors/services/log_feeds/log_positions.hpp"

namespace jindou::actors::reminders {

/// Runs if `msg.unread` is off and still has positions. It deletes all rows, so
/// that the webhook reports nothing old when it is turned on again. The
/// positions go last, because they make the next start continue this work.
class reminder_eraser final : public webhooks::feed {
public:
  reminder_eraser(const webhooks::feed_services& services,
                  const std::vector<log_cursor>& at_start);

  void step(bool stopping) override;

  bool started() const override {
    return left_.empty() && positions_.started();
  }

  bool drained() const override {
    return !erasing_ && positions_.drained();
  }

  bool ended() const override {
    return started();
  }

private:
  waiting<void> erase_page(group_id group);

  const webhooks::feed_services& services_;
  webhooks::position_eraser positions_;
  /// The groups that can still have rows.
  std::vector<group_id> left_;
  bool erasing_ = false;
  webhooks::backoff pause_;
};

} // namespace jindou::actors::reminders
