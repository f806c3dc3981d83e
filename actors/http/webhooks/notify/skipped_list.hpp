#pragma once

#include "actors/http/webhooks/feed.hpp"
#include "actors/recording/skipped_messages.hpp"

#include <deque>
#include <functional>
#include <vector>

namespace jindou::actors::webhooks {

/// Returns the hook that sends `msg.notify` for the messages of a channel.
hook notify_hook_of(const channel_key& x, const option_values& config);

/// The list of messages that `msg.notify` has skipped. It has no payloads.
///
/// Each Raft group stores its part in two values, so that the leader and a
/// shell on another node never overwrite each other. The leader writes the
/// entries. A shell command writes the ids of the entries that it has removed.
class skipped_list {
public:
  /// The limits of one group. Each addition writes its whole list to the log.
  /// Only very long channel ids reach the limit in bytes.
  static constexpr std::size_t entries_max = 256, bytes_max = 64 << 10;

  /// `enabled` lists the hooks to which messages can be sent again.
  skipped_list(const feed_services& services, std::vector<group_id> groups,
               std::vector<hook> enabled);

  /// Stores `x`, and removes the oldest entries of `group` beyond the limits.
  /// Calls `done` with false if that failed or another addition is running.
  void add(group_id group, skipped_message x, std::function<void(bool)> done);

  bool adding() const {
    return adding_;
  }

  /// Runs a shell command.
  /// Errors: `errc::busy` while another command changes the list.
  void run(const skipped_request& x);

private:
  /// The stored values of one group.
  struct part {
    group_id group = 0;
    bool readable = false;
    /// The entries that are not removed, oldest first.
    std::vector<skipped_message> entries = {};
    /// The ids of the removed entries that the leader still stores.
    std::string removed = {};
  };
  using parts = std::deque<part>;

  /// A command that changes the list. It handles one entry at a time.
  struct job {
    skipped_request request;
    parts left = {};
    std::size_t next_entry = 0;
    bool changed = false;
    /// True if the back end is down, so that no more messages are sent.
    bool halted = false;
    skipped_report report = {};
  };

  void read(const std::vector<group_id>& groups, std::function<void(parts)> f);
  void read_value(const std::vector<group_id>& groups, const char* name,
                  std::function<void(std::vector<log_cursor>)> f);
  static skipped_report select(parts& all, message_id id);
  void advance();
  void finish_part();
  void resend(const skipped_message& x);
  void post(const skipped_message& x, const result<history>& found);
  void note(std::string outcome, bool removed);

  const feed_services& services_;
  std::vector<group_id> groups_;
  std::vector<hook> enabled_;
  std::unique_ptr<job> job_;
  bool adding_ = false;
};

} // namespace jindou::actors::webhooks
