#pragma once

#include "actors/http/webhooks/log_positions.hpp"

#include <optional>

namespace jindou::actors::webhooks {

/// `msg.notify`: posts the log page by page, one request at a time. A page that
/// fails is read again, so a dead receiver holds nothing but positions.
///
/// The groups of such a page are then tried one by one, with half as many
/// messages each time: one that the back end chokes on holds up its own group
/// and no other.
class notify_feed final : public feed {
public:
  /// Shape: `which` is `notify` or `agent`.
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
  /// A group of which messages are known to wait.
  struct arrears {
    /// Wall clock.
    std::int64_t oldest_ms = 0;
    backoff pause;
    /// Of its first message, alone in a request.
    std::uint32_t refusals = 0;
  };

  /// What is kept of a page while it is posted.
  struct batch {
    std::vector<log_cursor> cursors;
    /// Messages by group.
    std::map<group_id, std::size_t> counts;
    std::size_t size = 0;
    std::size_t damaged = 0;
    /// Of the first message.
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
  /// When a full page is looked for, and from when on any will do.
  std::int64_t next_look_ms_ = 0;
  std::int64_t next_push_ms_ = 0;
  bool busy_ = false;
  bool retried_last_ = false;
};

} // namespace jindou::actors::webhooks
