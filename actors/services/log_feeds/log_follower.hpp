#pragma once

#include "actors/services/log_feeds/log_positions.hpp"

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <vector>

namespace jindou::actors::webhooks {

/// Tracks the log entries of one Raft group that have been read, but whose work
/// is not finished yet. The saved position does not pass an open entry.
struct log_window {
  group_id group = 0;
  record::log_index read = 0;
  std::set<record::log_index> open = {};
  /// True if this node has lost the leadership of the group. The next leader
  /// reads the entries again from the stored position.
  bool lost = false;
  /// True if an entry was closed since the position last moved.
  bool has_closed = false;
  /// Unfinished entries that the position may pass.
  std::set<record::log_index> parked = {};
  /// Those of them that an earlier leader has left, and that are not read yet.
  std::set<record::log_index> inherited = {};

  void close(record::log_index index) {
    open.erase(index);
    parked.erase(index);
    has_closed = true;
  }
};
using log_window_ptr = std::shared_ptr<log_window>;

/// Reads the stored messages of the Raft groups that this node leads, for a
/// feed that finishes them in any order. `msg.offline` and the pushes to
/// devices each have one, with a position of their own.
class log_follower {
public:
  /// `on_page` must call `open` or `park` for each message that it does not
  /// finish at once.
  log_follower(const feed_services& services, hook which,
               const std::vector<log_cursor>& at_start,
               std::function<void(const log_page&)> on_page);

  /// Moves and saves the positions. With `has_room`, it also reads the next
  /// page if one is due.
  void step(bool stopping, bool has_room);

  /// Keeps the position before `x`, until the result closes that entry.
  log_window_ptr open(const logged_message& x) {
    return open(x.group, x.index);
  }

  log_window_ptr open(group_id group, record::log_index index);

  /// Lets the pages have announcements. `on_page` opens their entries too.
  void read_announcements() {
    with_announcements_ = true;
  }

  /// Like `open`, for work that takes long. The position passes `x`, and is
  /// saved with its index. So the next leader reads `x` again, but not the
  /// finished messages after it. Beyond `parked_max`, it only opens `x`.
  log_window_ptr park(const logged_message& x);

  /// Of one Raft group. Each adds about 10 bytes to the saved position.
  static constexpr std::size_t parked_max = 200;

  /// Waits until `on_page` has got the messages up to the goal of `wait`.
  waiting<void> settle(settling& wait, settling::condition paused = {});

  bool is_reading() const {
    return reading_;
  }

  /// Returns true if this node has lost the leadership of the Raft group since
  /// it began to read the entries that `x` tracks. The loss is recorded in `x`,
  /// so it still counts if the node becomes the leader again.
  bool note_loss(log_window& x) const;

  const log_positions& positions() const {
    return positions_;
  }

private:
  void read();
  waiting<void> read_page(log_page_request query);
  waiting<void> read_inherited(log_window_ptr in);
  void advance(const log_window& x, bool had_messages);

  const feed_services& services_;
  log_positions positions_;
  std::function<void(const log_page&)> on_page_;
  hook which_;
  std::map<group_id, log_window_ptr> windows_;
  std::int64_t next_look_ms_ = 0;
  bool reading_ = false;
  bool with_announcements_ = false;
};

} // namespace jindou::actors::webhooks
