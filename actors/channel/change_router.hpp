#pragma once

#include "actors/channel/channel_directory.hpp"
#include "actors/session/session_table.hpp"
#include "messages/log/applied_listener.hpp"

#include <functional>
#include <memory>
#include <mutex>
#include <vector>

namespace jindou::actors {

/// Brings what others have written to the CHANNELs of this node. One that lives
/// hears everything; one is woken only for messages that somebody here may get.
/// Any thread.
class change_router final : public applied_listener {
public:
  /// See `applied_listener::on_command`.
  using watcher = std::function<void(const command::any&, bool replayed)>;

  /// The applier is older than the pools. Until this call nobody lives, and
  /// nobody listens.
  void open(std::shared_ptr<channel_directory> channels,
            std::shared_ptr<const session_table> sessions, slot_map_ptr slots);

  /// Has `x` called for every command from now on.
  void watch(watcher x);

  /// Lets go of pools and watchers, which know the applier; none is called any
  /// more.
  void close();

  void on_news(channel_news x, const read_fun& read) override;
  void on_command(const command::any& x, bool replayed) override;

  /// Hands a `remote_push` to its CHANNEL, if anybody here may get it.
  void on_push(const channel_delivery_ptr& x);

private:
  struct pools {
    std::shared_ptr<channel_directory> channels;
    std::shared_ptr<const session_table> sessions;
    slot_map_ptr slots;

    bool may_hear(const channel_key& x) const;
    void add_lists(channel_news& x, lease& to, const read_fun& read) const;
  };

  std::shared_ptr<const pools> opened();

  std::mutex mx_;
  std::shared_ptr<const pools> pools_;
  std::vector<watcher> watchers_;
};

} // namespace jindou::actors
