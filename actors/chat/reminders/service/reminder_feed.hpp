#pragma once

#include "actors/chat/reminders/service/due_queue.hpp"
#include "actors/chat/reminders/service/reminder_intake.hpp"
#include "actors/chat/reminders/service/reminder_task.hpp"
#include "actors/chat/reminders/service/rows/row_sweep.hpp"
#include "actors/http/webhooks/retry_pace.hpp"
#include "actors/services/log_feeds/shared_lag.hpp"

#include <map>
#include <set>

namespace jindou::actors::reminders {

/// Runs the intake, and a task for each user with a due chat in the Raft groups
/// that this node leads. README.md shows the way of a reminder.
class reminder_feed final : public webhooks::feed {
public:
  reminder_feed(reminder_services services,
                const std::vector<log_cursor>& at_start);

  void step(bool stopping) override;
  waiting<void> settle(settling& wait) override;

  bool started() const override {
    return intake_.positions().started();
  }

  bool drained() const override {
    return tasks_ == 0 && intake_.is_idle() && intake_.positions().saved();
  }

  webhook_backlog backlog() const override;

private:
  /// What the last look has found in a Raft group.
  struct group_view {
    record::log_index applied = 0;
    std::int64_t first_due_ms = INT64_MAX;
  };

  /// A request that waits for a retry. Times are milliseconds since 1970.
  struct failed_request {
    std::string uid;
    std::int64_t since_ms = 0;
    /// By then, it has had another attempt, unless another node has taken it.
    std::int64_t forget_ms = 0;
  };

  void look();
  bool has_due_row(std::int64_t time_ms) const;
  void release(const std::string& uid);
  void enqueue(const std::string& source, due_queue::entry x);
  waiting<void> read_due(std::vector<fetch_due_reminders> queries);
  waiting<void> run_task(std::string uid);
  void note_wait(const std::string& uid, std::int64_t since_ms);
  void note_causes(const std::string& uid, const task_outcome& x,
                   std::int64_t began_ms);
  std::int64_t attempt_ms_max() const;

  reminder_services services_;
  reminder_intake intake_;
  row_sweep sweep_;
  request_window window_;
  std::map<group_id, group_view> groups_;
  /// It has at most one page of each group.
  due_queue queue_;
  /// The users who are in the queue or have a task.
  std::map<std::string, open_work::number> taken_;
  open_work users_;
  std::size_t tasks_ = 0;
  bool looking_ = false;
  /// The number of looks that have ended.
  std::uint64_t looks_ = 0;
  /// The times of the last look and of the last end of a task, on the steady
  /// clock.
  std::int64_t looked_ms_ = 0;
  std::int64_t task_ended_ms_;
  /// It delays all tasks while the back end is down, or while the store fails.
  webhooks::retry_pace pace_;
  /// The oldest one. It gives the lag of the webhook.
  std::optional<failed_request> failed_;
  /// They give the lag that raises the alert.
  webhooks::shared_lag failures_;
  webhooks::shared_lag late_starts_;
};

} // namespace jindou::actors::reminders
