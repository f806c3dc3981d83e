#pragma once

#include "actors/basics/recording/skipped_messages.hpp"
#include "actors/services/log_feeds/feed.hpp"

#include <functional>
#include <vector>

namespace jindou::actors::webhooks {

/// Returns the hook that sends `msg.notify` for the messages of a channel.
hook notify_hook_of(const channel_key& x, const option_values& config);

/// Removes the messages that the hook `which` does not send.
void keep_notified(std::vector<logged_message>& all, hook which,
                   const option_values& config);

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

  /// What a command has done with one entry.
  struct entry_outcome {
    std::string text;
    bool removed = false;
  };

  using parts = std::vector<part>;

  waiting<parts> read(const std::vector<group_id>& groups);
  waiting<std::vector<log_cursor>>
  read_value(const std::vector<group_id>& groups, const char* name);
  waiting<void> store(group_id group, skipped_message x,
                      std::function<void(bool)> done);
  static skipped_report select(parts& all, message_id id);
  waiting<void> list(skipped_request x);
  waiting<void> change(skipped_request x);
  waiting<entry_outcome> resend(const skipped_message& x);

  const feed_services& services_;
  std::vector<group_id> groups_;
  std::vector<hook> enabled_;
  /// True while a command changes the list.
  bool changing_ = false;
  /// True if that command has found the back end down, so that it sends no more
  /// messages.
  bool halted_ = false;
  bool adding_ = false;
};

} // namespace jindou::actors::webhooks
