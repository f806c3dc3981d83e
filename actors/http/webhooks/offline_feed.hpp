#pragma once

#include "actors/http/webhooks/log_positions.hpp"
#include "actors/http/webhooks/receiver_lists.hpp"
#include "messages/pools/push.hpp"

#include <deque>
#include <set>

namespace jindou::actors::webhooks {

/// `msg.offline`: one request for each message that somebody without a master
/// device has missed, several side by side. Who that is, is looked up anew for
/// each try. A report that fails waits in memory while others pass it; the
/// position stays in front of it until it is taken or too old.
class offline_feed final : public feed {
public:
  /// Of what is read ahead of the positions, and as much again of what is in no
  /// log: some 7,000 short messages each.
  static constexpr std::size_t bytes_max = 4 << 20;

  offline_feed(const feed_services& services,
               const std::vector<log_cursor>& at_start);

  /// Takes messages that no log has, or whose receivers no log has.
  void add(const push_content& content, const uid_parts& receivers);

  void step(bool stopping) override;

  bool started() const override {
    return positions_.started();
  }

  bool drained() const override {
    return in_flight_ == 0 && positions_.saved();
  }

  webhook_backlog backlog() const override;

private:
  /// The entries of one group that are read and not done with.
  struct window {
    group_id group = 0;
    record::log_index read = 0;
    std::set<record::log_index> open;
    /// With the lead. Whoever has it next reads them again from the position.
    bool lost = false;
  };

  struct report {
    channel_key channel;
    std::string from_uid;
    std::string json;
    /// Wall clock.
    std::int64_t sent_ms = 0;
    bool stored = false;
    std::size_t bytes = 0;
    /// Either the receivers or a place in the log.
    uid_parts receivers;
    std::shared_ptr<window> in;
    record::log_index index = 0;
    backoff pause;
  };
  using report_ptr = std::shared_ptr<report>;

  static report_ptr report_of(const channel_key& channel,
                              std::string_view sent_id,
                              const stored_message& x);
  void read();
  void on_page(const log_page& page);
  void keep(const report_ptr& x);
  bool shed(const report& x);
  report_ptr next(std::int64_t now_ms);
  void begin(const report_ptr& x);
  void post(const report_ptr& x, const uid_parts& receivers);
  void on_failure(const report_ptr& x, unsigned status);
  void finish(const report& x);
  bool note_loss(window& x) const;
  void advance(const window& x, bool had_messages);

  const feed_services& services_;
  log_positions positions_;
  receiver_lists lists_;
  std::map<group_id, std::shared_ptr<window>> windows_;
  std::deque<report_ptr> fresh_;
  /// By the end of their pauses.
  std::multimap<std::int64_t, report_ptr> failed_;
  /// `sent_ms` of all reports, for the lag.
  std::multiset<std::int64_t> times_;
  std::size_t logged_bytes_ = 0;
  std::size_t unlogged_bytes_ = 0;
  std::size_t unlogged_ = 0;
  std::size_t in_flight_ = 0;
  backoff pause_;
  std::int64_t next_look_ms_ = 0;
  std::int64_t next_sweep_ms_ = 0;
  bool reading_ = false;
};

} // namespace jindou::actors::webhooks
