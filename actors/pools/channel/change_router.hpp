#pragma once

#include "actors/basics/recording/change_recorder.hpp"
#include "actors/pools/channel/channel_directory.hpp"
#include "actors/pools/pusher/recent_revisions.hpp"
#include "actors/sessions/session_table.hpp"
#include "messages/log/changes/applied_listener.hpp"
#include "messages/log/changes/chat_change.hpp"
#include "messages/metrics/metrics.hpp"

#include <array>
#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <vector>

namespace jindou::actors {

/// Routes change notifications from the applier to the channel actors of this
/// node. A running channel actor gets every notification for its channel. A new
/// actor is started only for messages that may have a receiver on this node, or
/// that were sent on this node. Thread-safe.
class change_router final : public applied_listener,
                            private chat_change_listener {
public:
  /// A callback that is informed of a command that the applier has applied.
  using watcher = std::function<void(const command::any&, bool replayed)>;

  /// A callback that is informed when a snapshot has replaced a replica.
  using replacement_watcher = std::function<void(group_id)>;

  /// A callback that is informed of the applied changes of chats.
  using chat_watcher = std::function<void(const std::vector<chat_change>&)>;

  explicit change_router(traces_ptr traces = no_traces());

  /// Connects the router to the actor pools, which are created after the
  /// applier. Notifications before this call are dropped. That is safe, because
  /// no channel actor and no session exists yet.
  void open(std::shared_ptr<channel_directory> channels,
            std::shared_ptr<const session_table> sessions, slot_map_ptr slots,
            metrics_ptr stats);

  /// Registers `x` to be called for every later call of `on_command`.
  void watch(watcher x);

  /// Registers `x` to be called for every later call of `on_replaced`.
  void watch_replacements(replacement_watcher x);

  /// Adds an observer beside the traces. Call it at most once.
  void observe(std::shared_ptr<apply_observer> x);

  apply_observer* observer() const override {
    return recorder_.get();
  }

  /// Registers `x` to be called for every later change of a chat.
  void watch_chats(chat_watcher x);

  /// Sets the listener that gets these changes last. Call it at most once.
  void make_notices(std::shared_ptr<chat_change_listener> x);

  chat_change_listener* notices() const override {
    return notices_;
  }

  /// Returns the latest edits and deletions, which the pushers must respect.
  const std::shared_ptr<recent_revisions>& revisions() const {
    return revisions_;
  }

  /// Releases the pools and the watchers, which hold references to the applier.
  /// The router does not call them again.
  void close();

  void on_channel_change(channel_news x, const read_fun& read) override;
  void on_command(const command::any& x, bool replayed) override;

  /// Informs the watchers, and makes the group's channel actors drop what they
  /// have cached. They get a notification of changes that has no entries.
  void on_replaced(group_id group) override;

  /// Delivers messages that another node has forwarded (a `remote_push`) to
  /// their channel actor. They are dropped if they cannot have a receiver on
  /// this node. A push without content goes only to a running actor.
  void on_push(const channel_delivery_ptr& x);

private:
  struct pools {
    std::shared_ptr<channel_directory> channels;
    std::shared_ptr<const session_table> sessions;
    slot_map_ptr slots;
    metrics_ptr stats;

    bool may_have_receiver(const channel_key& x) const;
  };

  void on_changes(std::vector<chat_change> all) override;
  std::shared_ptr<const pools> opened();
  void add_lists(const pools& of, channel_news& x, lease& to,
                 const read_fun& read) const;

  const std::shared_ptr<recent_revisions> revisions_
    = std::make_shared<recent_revisions>();
  std::mutex mx_;
  std::shared_ptr<const pools> pools_;
  const std::unique_ptr<change_recorder> recorder_;
  std::shared_ptr<chat_change_listener> owned_notices_;
  /// It is null while nothing needs the changes of chats.
  std::atomic<chat_change_listener*> notices_{nullptr};
  std::vector<chat_watcher> chat_watchers_;
  std::vector<watcher> watchers_;
  std::vector<replacement_watcher> replacement_watchers_;
  /// For each slot, the `lists_mark_of` its version at the last replacement.
  /// Lists with a lower mark were read from the old replica. Only the applier
  /// of a slot uses its element.
  std::array<std::uint32_t, limits::slots> oldest_marks_{};
};

} // namespace jindou::actors
