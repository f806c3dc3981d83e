#pragma once

#include "actors/http/webhooks/presence/offline_receivers.hpp"
#include "actors/http/webhooks/receiver_split.hpp"
#include "actors/http/webhooks/retry_pace.hpp"
#include "actors/http/webhooks/task_inbox.hpp"
#include "actors/services/log_feeds/log_follower.hpp"
#include "actors/services/log_feeds/receiver_lists.hpp"
#include "actors/services/log_feeds/shared_lag.hpp"
#include "messages/pools/push.hpp"

#include <deque>
#include <set>

namespace jindou::actors::webhooks {

/// Sends the `msg.offline` webhook. It makes one request (a report) for each
/// message that had a receiver with no master device online at its delivery.
/// Several requests run in parallel. A failed report waits in memory while
/// later ones are sent. The saved log position does not pass its message until
/// the back end accepts the report, the report expires or the message is
/// removed. A report that is too large is divided by its receivers.
class offline_feed final : public feed {
public:
  /// The memory limit for pending `msg.offline` requests. It applies separately
  /// to messages read from the log and to messages passed to `add`. It is
  /// enough for about 7,000 short messages.
  static constexpr std::size_t bytes_max = 4 << 20;

  /// `inbox` holds what `sessions` and `history` do not know yet. A read of the
  /// store can be newer than the last step, so the feed runs the inbox before
  /// it compares such a read with them.
  offline_feed(const feed_services& services,
               const std::vector<log_cursor>& at_start,
               session_ledger* sessions, delivery_history* history,
               task_inbox* inbox);

  /// Queues `msg.offline` requests for messages that are not in the Raft log,
  /// or whose receivers are not in the log.
  void add(const push_content& content, const uid_parts& receivers);

  void step(bool stopping) override;
  waiting<void> settle(settling& wait) override;

  bool started() const override {
    return log_.positions().started();
  }

  bool drained() const override {
    return in_flight_ == 0 && log_.positions().saved();
  }

  webhook_backlog backlog() const override;

private:
  struct report {
    channel_key channel;
    /// The channel id as the sender gave it.
    std::string sent_id;
    std::string from_uid;
    bool is_of_back_end = false;
    std::string json;
    /// The wall-clock time at which the message was sent.
    std::int64_t sent_ms = 0;
    /// The same, or the time of its arrival here if a wrong clock has put
    /// `sent_ms` ahead. `webhook.retry-time` and the lag count from it.
    std::int64_t since_ms = 0;
    /// The wall-clock time at which the message expires.
    std::int64_t expires_ms = INT64_MAX;
    /// It is 0 if the message is not stored.
    message_seq seq = 0;
    std::size_t bytes = 0;
    /// The receivers and the delivery of a message that was passed to `add`. A
    /// message from the log has its location there instead (`in` and `index`).
    uid_parts receivers;
    delivery_history::moment delivered = 0;
    log_window_ptr in;
    record::log_index index = 0;
    backoff pause;
    receiver_split split;
    open_work::number number = 0;
  };
  using report_ptr = std::shared_ptr<report>;

  report_ptr report_of(const channel_key& channel, std::string_view sent_id,
                       const stored_message& x);
  void on_page(const log_page& page);
  void keep(const report_ptr& x);
  bool shed(const report& x);
  report_ptr next(std::int64_t now_ms);
  void begin(const report_ptr& x);
  void on_subscribers(const report_ptr& x,
                      const std::vector<list_member>& members);
  void prepare(const report_ptr& x, std::vector<std::string_view> uids,
               delivery_history::moment when);
  waiting<void> add_muted(report_ptr x, std::string body,
                          std::vector<std::string> uids);
  waiting<void> check_and_post(report_ptr x, std::string body);
  waiting<void> post_latest(report_ptr x, std::string body);
  void post(const report_ptr& x, std::string body);
  void on_response(const report_ptr& x, const response& answer,
                   std::size_t body_bytes);
  void on_failure(const report_ptr& x, unsigned status);
  void note_cause(const report& x, unsigned status);
  void count_drop(bool has_failed);
  void finish(const report& x);

  const feed_services& services_;
  delivery_history& history_;
  task_inbox& inbox_;
  offline_receivers offline_;
  log_follower log_;
  receiver_lists lists_;
  std::deque<report_ptr> fresh_;
  /// The reports that have neither finished nor failed.
  open_work untried_;
  /// The failed requests, ordered by the time of their next attempt.
  std::multimap<std::int64_t, report_ptr> failed_;
  /// The send times of all messages with a pending request. The oldest time
  /// determines how far the webhook lags.
  std::multiset<std::int64_t> times_;
  std::size_t logged_bytes_ = 0;
  std::size_t unlogged_bytes_ = 0;
  std::size_t unlogged_ = 0;
  std::size_t in_flight_ = 0;
  retry_pace pace_;
  shared_lag failures_;
  std::int64_t next_sweep_ms_ = 0;
};

} // namespace jindou::actors::webhooks
