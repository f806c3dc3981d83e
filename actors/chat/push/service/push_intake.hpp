#pragma once

#include "actors/chat/push/service/arrival_queue.hpp"
#include "actors/chat/push/service/limits/chat_pacer.hpp"
#include "actors/chat/push/service/push_services.hpp"
#include "actors/chat/push/service/receivers/large_mentions.hpp"
#include "actors/chat/push/service/receivers/member_lists.hpp"
#include "actors/chat/push/service/receivers/recent_reads.hpp"
#include "actors/chat/push/service/updates/change_inbox.hpp"
#include "actors/chat/push/service/waiting_streams.hpp"
#include "actors/services/log_feeds/log_follower.hpp"
#include "actors/services/log_feeds/receiver_lists.hpp"

namespace jindou::actors::device_push {

/// How the intake of the reminders differs from that of the pushes.
struct intake_mode {
  /// It names the stored position.
  webhooks::hook which = webhooks::hook::push;
  /// It replaces `push.delay`.
  std::optional<std::int64_t> delay_ms = {};
  /// No message since the first start is too old, and the position waits for
  /// the members of a large group too. The feed must then ignore a message that
  /// it gets again.
  bool loses_none = false;
  /// For this long, the feed itself knows what it has reported. Units: ms.
  std::int64_t remembered_ms = 0;
  /// If it is set, the messages that it covers are skipped at once.
  const recent_reads* reads = nullptr;
};

/// Reads the messages of the Raft groups that this node leads, and adds them to
/// the pacer for each receiver.
class push_intake {
public:
  push_intake(const push_services& services,
              const std::vector<log_cursor>& at_start, chat_pacer& pacer,
              change_inbox& changes, intake_mode mode = {});

  void step(bool stopping);

  /// Waits until the messages and reactions up to now are in the pacer.
  waiting<void> settle(settling& wait);

  /// Takes a reaction that this node has applied. Reactions have no position,
  /// so a change of the leader can lose their pushes.
  void on_reaction(command::reaction_put x);

  /// A message of the chat has changed, so its stream may have ended.
  void on_change(const channel_key& channel) {
    streams_.on_change(channel);
  }

  /// True if no message is on its way into the pacer.
  bool is_idle() const {
    return !log_.is_reading() && reads_ == 0 && arrived_.empty();
  }

  std::size_t waiting_bytes() const {
    return streams_.bytes() + arrived_.bytes();
  }

  /// Returns for how long messages wait until they reach the pacer.
  std::int64_t late_ms() const;

  /// Removes the untried messages of Raft groups that this node no longer
  /// leads. The next leader reads them again.
  void drop_lost(chat_push& x) const;

  const webhooks::log_positions& positions() const {
    return log_.positions();
  }

private:
  /// The announcements of one log entry.
  struct announced_entry {
    std::shared_ptr<const log_hold> hold;
    std::vector<logged_announcement> all = {};
  };

  bool is_too_old(std::int64_t sent_ms, push_time now) const {
    return !mode_.loses_none && now.wall_ms - sent_ms > push_age_ms_max;
  }

  bool admits(group_id group, std::uint64_t time_ms, push_time now) const;
  void on_page(const log_page& page);
  std::vector<announced_entry> open_announcements(const log_page& page);
  waiting<void> add_page(std::vector<arrival> all,
                         std::vector<announced_entry> entries);
  waiting<void> add_announced(const announced_entry& x,
                              std::vector<arrival>& to);
  waiting<void> read_members(member_lists& lists);
  waiting<void> add_members(std::vector<arrival> all);
  waiting<void> look_at_streams(std::vector<waiting_streams::message_ptr> all);
  waiting<bool> sender_has_role(const push_message& x);
  waiting<void> add_for_all_members(arrival x);
  waiting<void> add_mentioned_observers(arrival x);
  waiting<void> add_page_of(large_mentions::mention x);
  waiting<void> add_reaction(command::reaction_put x);
  void spread();
  void add(std::string_view uid, waiting_push x, push_time now);

  const push_services& services_;
  intake_mode mode_;
  /// The start of the feed, on the steady clock.
  std::int64_t start_ms_ = services_.feeds.steady_ms();
  chat_pacer& pacer_;
  change_inbox& changes_;
  webhooks::log_follower log_;
  webhooks::receiver_lists lists_;
  waiting_streams streams_;
  large_mentions large_;
  arrival_queue arrived_;
  /// The time of the newest message that was read, if more follow it.
  /// Units: ms since 1970.
  std::optional<std::int64_t> read_to_ms_;
  open_work reactions_;
  /// The number of running reads of members and streams.
  std::size_t reads_ = 0;
  /// The number of steps in which no such read was running.
  std::uint64_t rounds_ = 0;
};

} // namespace jindou::actors::device_push
