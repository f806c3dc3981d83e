#pragma once

#include "actors/chat/push/service/push_attempts.hpp"
#include "actors/chat/push/service/push_intake.hpp"
#include "actors/chat/push/service/receivers/recent_reads.hpp"

#include <list>

namespace jindou::actors::device_push {

/// Turns the messages of the Raft groups that this node leads into pushes. It
/// checks due pushes in batches. README.md shows the way of a push.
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
    return checks_.empty() && intake_.is_idle() && attempts_.is_idle()
           && intake_.positions().saved();
  }

  webhook_backlog backlog() const override {
    return {intake_.positions().entries_behind()};
  }

private:
  std::size_t batch_size_max() const {
    return services_.parallel_reads * fetch_push_facts::questions_max;
  }

  /// A batch of pushes whose check is running.
  struct running_check {
    std::vector<checked_push> all;
    busy_users users;
    /// The check can have read the store before these changes.
    change_inbox missed;
    bool has_retries = false;
  };
  using check_place = std::list<running_check>::iterator;

  void publish_stats() const;
  void take_changes();
  void take_reading(const change_inbox::change& x, std::int64_t now_ms);
  bool may_start_check(std::int64_t now_ms) const;
  bool start_check(std::int64_t now_ms);
  std::vector<chat_push> take_due();
  waiting<void> check_and_send(check_place check);
  void end_check(check_place check);
  void carry_out(checked_push& x);
  void carry_out_update(checked_push& x);
  waiting<void> settle_round(settling& wait);

  push_services services_;
  chat_pacer pacer_;
  recent_reads reads_;
  shown_pushes shown_;
  push_intake intake_;
  push_attempts attempts_;
  /// One Raft group that cannot be read fails a whole batch. So a failure
  /// halves the size, until the pushes of the other groups pass.
  std::size_t batch_size_ = batch_size_max();
  std::list<running_check> checks_;
  open_work open_checks_;
  /// The users of all `checks_`.
  busy_users busy_;
  /// From this time on, a further check can join the running ones.
  std::int64_t next_check_ms_ = 0;
  std::uint64_t steps_ = 0;
  /// Once the feed is stopping, no check starts after this time.
  std::optional<std::int64_t> stop_ms_;
  /// The pushes whose check has failed during the stop. They hold the position.
  std::vector<chat_push> left_;
};

} // namespace jindou::actors::device_push
