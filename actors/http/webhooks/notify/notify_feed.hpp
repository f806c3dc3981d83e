#pragma once

#include "actors/http/webhooks/log_positions.hpp"

#include <optional>

namespace jindou::actors::webhooks {

/// Sends the `msg.notify` webhook. It reads messages from the Raft logs in
/// batches (pages) and has one request in flight at a time. If a request fails,
/// its page is read again later. So an unreachable back end costs no memory
/// except for the log positions.
///
/// The Raft groups of a failed page are retried separately, with half as many
/// messages after each failure. A message that the back end cannot process
/// therefore blocks only its own group.
class notify_feed final : public feed {
public:
  /// Shape: `which` is `hook::notify` or `hook::agent`.
  notify_feed(const feed_services& services, hook which,
              const std::vector<log_cursor>& at_start);

  void step(bool stopping) override;

  bool started() const override {
    return positions_.started();
  }

  bool drained() const override {
    return !busy_ && positions_.saved();
  }

  webhook_backlog backlog() const override;

private:
  /// The retry state of a Raft group with messages that the back end has not
  /// accepted yet.
  struct arrears {
    /// The wall-clock time of the oldest unreported message.
    std::int64_t oldest_ms = 0;
    backoff pause;
    /// How often the back end rejected the group's first message when it was
    /// the only message in the request.
    std::uint32_t refusals = 0;
  };

  /// Describes the messages in one webhook request, as far as is needed to
  /// handle its response.
  struct batch {
    std::vector<log_cursor> cursors;
    /// The number of messages in the request for each Raft group.
    std::map<group_id, std::size_t> counts;
    std::size_t size = 0;
    std::size_t damaged = 0;
    /// The id of the first message.
    message_id id = 0;
  };

  bool has_failed(group_id group) const;
  std::optional<group_id> due_retry(std::int64_t now_ms) const;
  void read(std::optional<group_id> alone, std::int64_t now_ms);
  bool is_mine(const logged_message& x) const;
  void on_page(log_page page);
  void on_response(const batch& x, const response& answer);
  bool gives_up(const batch& x, const response& answer);
  void pass(const batch& x);

  const feed_services& services_;
  hook which_;
  log_positions positions_;
  std::map<group_id, arrears> arrears_;
  backoff pause_;
  /// `next_look_ms_` is the time of the next poll of the log. Before
  /// `next_push_ms_`, only a full batch of messages is sent. After that time, a
  /// batch of any size is sent.
  std::int64_t next_look_ms_ = 0;
  std::int64_t next_push_ms_ = 0;
  bool busy_ = false;
  bool retried_last_ = false;
};

} // namespace jindou::actors::webhooks
