#pragma once

#include "actors/services/push_notifications/push_attempts.hpp"
#include "actors/services/push_notifications/push_intake.hpp"

namespace jindou::actors::device_push {

/// Turns the messages of the Raft groups that this node leads into pushes. It
/// checks one batch of due pushes at a time. README.md shows the way of a push.
class push_feed final : public webhooks::feed {
public:
  push_feed(push_services services, const std::vector<log_cursor>& at_start);

  void on_reaction(const command::reaction_put& x) {
    if (services_.feeds.config->push.reactions_on)
      intake_.on_reaction(x);
  }

  /// Runs the shell command `push test`.
  void test(std::string uid, reply_ptr<std::vector<tested_device>> answer);

  /// When it is `stopping`, the pushes do not wait for their delay or interval.
  /// The position then passes them, and the next start repeats none.
  void step(bool stopping) override;
  waiting<void> settle(settling& wait) override;

  bool started() const override {
    return intake_.positions().started();
  }

  bool drained() const override {
    return !checking_ && intake_.is_idle() && attempts_.is_idle()
           && intake_.positions().saved();
  }

  webhook_backlog backlog() const override {
    return {intake_.positions().entries_behind()};
  }

private:
  std::size_t batch_size_max() const {
    return services_.parallel_reads * fetch_push_facts::questions_max;
  }

  void publish_stats() const;
  void take_changes();
  std::vector<chat_push> take_due();
  waiting<void> check_and_send(std::vector<checked_push> all);
  void carry_out(checked_push& x);
  void carry_out_update(checked_push& x);

  push_services services_;
  chat_pacer pacer_;
  shown_pushes shown_;
  push_intake intake_;
  push_attempts attempts_;
  /// One Raft group that cannot be read fails a whole batch. So a failure
  /// halves the size, until the pushes of the other groups pass.
  std::size_t batch_size_ = batch_size_max();
  bool checking_ = false;
  /// The number of steps in which no check was running.
  std::uint64_t rounds_ = 0;
  /// Once the feed is stopping, no check starts after this time.
  std::optional<std::int64_t> stop_ms_;
  /// The pushes whose check has failed during the stop. They hold the position.
  std::vector<chat_push> left_;
};

} // namespace jindou::actors::device_push
