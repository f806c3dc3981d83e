#pragma once

#include "actors/pools/channel/channel_follower.hpp"
#include "actors/pools/channel/channel_names.hpp"
#include "actors/pools/channel/channel_options.hpp"
#include "actors/pools/channel/intake/distribution.hpp"
#include "actors/pools/channel/intake/sender_order.hpp"
#include "actors/pools/channel/intake/slow_mode.hpp"
#include "actors/pools/channel/members/conversation_opener.hpp"
#include "actors/pools/channel/members/list_change.hpp"
#include "actors/pools/resident.hpp"
#include "actors/pools/waiting_line.hpp"
#include "messages/actors.hpp"

#include <cstdint>
#include <memory>
#include <string>

namespace jindou::actors {

class channel_state;
using channel_pointer = resident_pointer<channel_actor, channel_state>;

/// Memory and rules of one CHANNEL: the ordered queue of its messages.
///
/// A batch of submits runs through the Distribute chain. It may stop in front
/// of a missing view: then the channel waits, so that nothing overtakes. Once
/// proposed it is in flight: the next batch is taken up at once, and batches go
/// on in the order in which they were proposed. What one turn of the scheduler
/// brings is proposed together and pushed together. What other nodes write
/// passes the queue: it stands in the log already.
class channel_state {
public:
  /// Gives this actor its name in logs and in the shell.
  static constexpr const char* name = "jindou.channel";

  void start(channel_pointer self, channel_services_ptr services,
             channel_key key);
  void on_delivery(const channel_delivery_ptr& x);
  void on_applied(const applied_ptr& x);
  void on_channel(const channel_fetched& x);
  void on_person(const person_fetched& x);
  void on_tick();
  void on_idle();
  std::string on_status() const;

  /// Works off what waits, unless this turn brings more. Every message ends
  /// with it: whichever is the last of a turn finds all that came before.
  void work();

  // -- handlers of the Distribute chain ---------------------------------------
  static step check_rate(distribution& x);
  static step check_view(distribution& x);
  static step check_permission(distribution& x);
  static step count_contact(distribution& x);
  static step open_conversations(distribution& x);
  static step build_records(distribution& x);
  static step replicate(distribution& x);
  static step post_process(distribution& x);

private:
  friend struct name_handler;
  friend struct pace_handler;

  /// What waits in the queue, and since when: 0 until a tick has seen it.
  struct waiting_batch {
    /// Null: it has waited for too long.
    channel_delivery_ptr x;
    std::int64_t since_ms = 0;
    /// Part of a batch that failed: the next fault is its last.
    bool failed = false;
  };

  void on_news(const channel_news& x);
  void take_waiting();
  void resume();
  void refuse_late(std::int64_t now_ms, std::int64_t limit_ms);
  void begin_history(const channel_delivery_ptr& x);
  void begin_subscription(waiting_batch next);
  void note_if_made_up();
  void on_fault(std::string_view why);
  propose_fun proposer(bool only_unopened = false);

  void advance(std::unique_ptr<distribution> x);
  bool makes_conversations() const;
  void send_proposal();
  void settle_submits(const applied_ptr& x);
  void try_again_or_set_aside(std::unique_ptr<distribution> x,
                              std::string_view why);
  void try_one_by_one(const distribution& failed);

  step keep_order(distribution& x);
  bool awaits_relayed(distribution& x);
  bool awaits_events(distribution& x);

  void begin_order(channel_delivery_ptr x);
  void advance_order();
  void settle_order(const applied_batch& x);
  void finish_order(errc outcome);
  void propose_effects();

  channel_pointer self_ = nullptr;
  channel_services_ptr services_;
  /// Null unless messages make conversations here.
  std::unique_ptr<conversation_opener> opener_;
  waiting_line<waiting_batch> waiting_;
  /// Messages of a batch that failed, in front of all others.
  waiting_line<waiting_batch> retries_;
  /// The batch that waits for a view, in front of `waiting_`.
  std::unique_ptr<distribution> blocked_;
  /// The same of a subscription; at most one of both.
  waiting_batch blocked_subscription_;
  /// The order that the channel waits for, and those whose lists stand.
  std::unique_ptr<list_change> order_;
  waiting_line<std::unique_ptr<list_change>> followed_;
  /// Records of the batches that are proposed together.
  propose proposal_;
  waiting_line<std::unique_ptr<distribution>> in_flight_;
  std::uint64_t last_request_ = 0;
  /// The last one whose entries came as news: its answer only answers.
  std::uint64_t told_request_ = 0;

  /// Null until a group with slow mode or a cap gets a message.
  std::unique_ptr<slow_mode> pace_;
  /// These wait for the names of their senders, or behind one that does. The
  /// last read of names covers the first `named_count_`.
  waiting_line<applier_event> unnamed_;
  std::size_t named_count_ = 0;
  channel_follower follower_;

  // A usual message on a single node reads none of these.
  token_bucket bucket_;
  /// The senders of relayed messages and of stream events that other nodes may
  /// not have pushed yet.
  recent_senders relay_senders_;
  recent_senders event_senders_;
  std::int64_t order_began_ns_ = 0;
};

/// Creates the behavior of one CHANNEL.
channel_actor::behavior_type
channel(channel_pointer self, channel_services_ptr services, channel_key key);

} // namespace jindou::actors
