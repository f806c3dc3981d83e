#pragma once

#include "actors/http/webhooks/changes/change_events.hpp"
#include "actors/http/webhooks/changes/change_lanes.hpp"
#include "actors/http/webhooks/retry_pace.hpp"
#include "actors/services/log_feeds/log_positions.hpp"
#include "actors/services/log_feeds/rejection.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

namespace jindou::actors::webhooks {

/// Sends the webhook `msg.edited`, `msg.deleted` or `channel.changed`. It reads
/// the events of one Raft group at a time, and has one request in flight. It
/// reads them again for each attempt, so it never sends a replaced payload.
///
/// A request that fails is halved until a single event fails. Later events of
/// that chat then wait, and the other chats continue. The saved position stays
/// before that event, so the next leader sends all later ones again.
class change_feed final : public feed {
public:
  /// Shape: `reports_changes(which)` is true.
  change_feed(const feed_services& services, hook which,
              const std::vector<log_cursor>& at_start);

  void step(bool stopping) override;
  waiting<void> settle(settling& wait) override;

  bool started() const override {
    return positions_.started();
  }

  bool drained() const override {
    return !busy_ && positions_.saved();
  }

  webhook_backlog backlog() const override;

private:
  /// The request that is in flight.
  struct attempt {
    group_id group = 0;
    channel_key lane;
    std::size_t count = 0;
    /// The first event. The log names it if the request fails.
    change_event first = {};
    /// The position after this request, and whether changes follow it.
    change_number end = 0;
    bool more = false;
    std::int64_t sent_ms = 0;
  };

  rejection::context context() const;
  std::size_t request_size(const change_lanes::lane& x) const;
  void read(group_id group);
  waiting<void> read_page(change_range range, channel_key lane);
  void on_page(group_id group, channel_key lane, change_event_page page);
  void pass(const attempt& x);
  void on_response(const attempt& x, const response& answer);
  void block(const attempt& x, const response& answer);

  const feed_services& services_;
  hook which_;
  log_positions positions_;
  std::map<group_id, change_lanes> groups_;
  retry_pace pace_;
  /// The number of requests that the back end has accepted.
  std::uint64_t accepted_ = 0;
  std::size_t turn_ = 0;
  bool busy_ = false;
  bool stopping_ = false;
};

} // namespace jindou::actors::webhooks
