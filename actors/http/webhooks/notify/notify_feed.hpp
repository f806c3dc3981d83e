#pragma once

#include "actors/http/webhooks/notify/channel_probe.hpp"
#include "actors/http/webhooks/notify/skipped_list.hpp"
#include "actors/http/webhooks/retry_pace.hpp"
#include "actors/services/log_feeds/log_positions.hpp"

#include <map>
#include <optional>
#include <utility>

namespace jindou::actors::webhooks {

/// Sends the `msg.notify` webhook. It reads one page of messages from the Raft
/// logs at a time, and has one request in flight. So an unreachable back end
/// costs no memory except for that page and the log positions.
///
/// If a request fails, the page is sent in smaller and smaller requests. Either
/// the size was the cause, or a single message fails. The channel of that
/// message is then held (`log_progress`), and the other channels continue. If
/// the message fails slowly, it is retried in a second request beside theirs.
class notify_feed final : public feed {
public:
  /// Shape: `which` is `hook::notify` or `hook::agent`.
  notify_feed(const feed_services& services, hook which,
              const std::vector<log_cursor>& at_start, skipped_list& skipped);

  void step(bool stopping) override;
  waiting<void> settle(settling& wait) override;

  bool started() const override {
    return positions_.started();
  }

  bool drained() const override {
    return !busy_ && !probe_.busy() && !slow_retry_ && !skipped_.adding()
           && positions_.saved();
  }

  webhook_backlog backlog() const override;

  /// Returns the message that blocks a channel, with its last failure.
  std::optional<skipped_message> retried_in(const channel_key& channel) const;

private:
  /// The purposes for which a page is read. They take turns.
  enum class purpose : std::uint8_t {
    /// New messages of all channels that are not held.
    poll,
    /// The message that blocks one held channel.
    retry,
    /// The messages of the held channels of one group that are not blocked.
    catch_up,
  };
  static constexpr unsigned purposes = 3;

  /// The page that is being sent.
  struct open_page {
    purpose read_for = purpose::poll;
    /// Where the page ends in each group. The messages of a group that is
    /// removed from here are not sent, and are read again later.
    std::vector<log_cursor> ends;
    /// The messages that are neither accepted nor left to a held channel.
    std::vector<logged_message> unsent;
    std::size_t damaged = 0;
    /// The maximum number of messages in the next request.
    std::size_t request_size = 0;
    /// Set by a failed request, to the number of accepted requests before it.
    /// Cleared when a single message explains the failure.
    std::optional<std::uint64_t> failed_after = {};
    bool single_failed = false;
    /// When the last request was sent.
    std::int64_t sent_ms = 0;
    /// Until this time, each request has a single message.
    std::int64_t singles_until_ms = 0;

    /// The maximum number of messages with which the page was read.
    std::size_t read_size = 0;
    /// Up to here, `unsent` has just been read. A message can be edited or
    /// deleted at any time, so each request or pause clears this.
    std::vector<log_cursor> current_to = {};

    bool covers(group_id group) const;

    /// Replaces the unsent messages that `latest` covers with their state in
    /// `latest`, and removes those that it lacks.
    void update(log_page latest);

    /// Returns how many messages at the front of `unsent` can be sent now.
    std::size_t current_count() const;
  };

  /// The state of a Raft group with new messages that are not reported yet.
  struct unreported {
    /// The wall-clock time of the oldest of these messages.
    std::int64_t oldest_ms = 0;
    /// Delays the group if a message fails and no more channels can be held.
    backoff pause;
  };

  /// The last failure of the message at a log index.
  struct failure {
    record::log_index index = 0;
    skipped_message of;
  };
  /// A Raft group, and the number of a channel in it.
  using channel_place = std::pair<group_id, std::uint32_t>;

  bool still_blocks(channel_place where, const failure& x) const;
  rejection::context context() const;
  std::size_t request_size() const;
  held_channel* held_of(const logged_message& x);
  void leave_out_lost_groups();
  void watch_other_nodes();
  waiting<void> read_saved_elsewhere(log_page_request query);
  void on_saved_elsewhere(const log_cursor& x);

  void start_read(purpose why, std::int64_t now_ms);
  void poll(std::int64_t now_ms);
  void retry(std::int64_t now_ms);
  void catch_up();
  void read_held(purpose why, log_cursor from, std::size_t messages_max);
  void read(purpose why, log_page_request query);
  waiting<void> read_page(purpose why, log_page_request query);
  void on_page(purpose why, log_page page, std::size_t read_size);
  void refresh_page();
  waiting<void> read_again(log_page_request query);
  void filter_page();
  void close_page();
  void pass_selected(const log_cursor& end);

  void send();
  void send_slow_retry(std::string body);
  void on_response(std::size_t count, const response& answer);
  void on_accepted(std::size_t count);
  std::int64_t count_accepted(std::size_t count, std::int64_t sent_ms);
  held_channel* pass_held(group_id group, std::uint32_t chan_no,
                          record::log_index index);
  void on_failed(std::size_t count, const response& answer);
  bool hold(const logged_message& x);
  rejection first_rejection(const logged_message& x,
                            const held_channel& in) const;
  void block(const logged_message& x, const response& answer);
  bool may_log();
  void skip(const logged_message& x, unsigned status, const rejection& state);

  const feed_services& services_;
  hook which_;
  log_positions positions_;
  channel_probe probe_;
  skipped_list& skipped_;
  std::map<group_id, unreported> unreported_;
  /// One entry for each blocked channel. Only the shell reads them.
  std::map<channel_place, failure> failures_;
  std::optional<open_page> page_;
  /// The page of a slow retry that is in flight. Other pages do not wait for
  /// it.
  std::optional<open_page> slow_retry_;
  retry_pace pace_;
  /// These delay all reads for held channels, and the retries that can wait.
  backoff held_pause_, retry_pause_;
  /// `next_look_ms_` is the time of the next poll of the log. Before
  /// `next_push_ms_`, only a full batch of messages is sent. After that time, a
  /// batch of any size is sent.
  std::int64_t next_look_ms_ = 0;
  std::int64_t next_push_ms_ = 0;
  /// The number of this node's accepted requests, and the wall-clock time of
  /// the last accepted request of any node.
  std::uint64_t accepted_ = 0;
  std::int64_t accepted_ms_ = 0;
  /// See `rejection::context`.
  std::optional<std::int64_t> accepted_elsewhere_ms_;
  /// The last `log_progress::accepted_ms` that was read from each group.
  std::map<group_id, std::int64_t> seen_accepted_ms_;
  std::int64_t next_watch_ms_ = 0;
  bool watching_ = false;
  /// The number of messages that failed alone since the last accepted request,
  /// without the retries.
  std::size_t singles_failed_ = 0;
  /// The number of lines that the log can still take until `log_until_ms_`.
  std::size_t log_lines_ = 0;
  std::int64_t log_until_ms_ = 0;
  std::size_t catch_up_turn_ = 0;
  unsigned turn_ = 0;
  bool busy_ = false;
};

} // namespace jindou::actors::webhooks
