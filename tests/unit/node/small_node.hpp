#pragma once

#include "cluster/raft_host.hpp"
#include "messages/actors.hpp"
#include "messages/catalog/command.hpp"
#include "messages/pools/history.hpp"
#include "storage/log/log_store.hpp"
#include "storage/start/store_start.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <future>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::test {

using outcomes = std::vector<command::applied>;

/// A disk other than the real one.
struct small_disk {
  /// Name of a registered VFS; empty: the system's.
  std::string vfs = {};
  /// Whether it may fail: then the node stands still, as a process that ends
  /// in it. Else a failure ends this process.
  bool may_fail = false;
};

/// Everything between a proposal and the disk, for real: log writer, readers,
/// applier and raft host over one data directory. No sockets, no users.
class small_node {
public:
  /// Units: `now` in ms since 1970.
  explicit small_node(const std::string& folder,
                      std::function<std::uint64_t()> now
                      = cluster::wall_clock_ms,
                      small_disk disk = {}, std::size_t appliers = 1);
  small_node(const small_node&) = delete;

  /// Ends in order, unless it has been killed or its disk has failed.
  ~small_node();

  /// Proposes commands for the group that keeps `channel`.
  std::future<result<outcomes>> propose(const channel_key& channel,
                                        const std::vector<command::any>& what);

  /// Proposes to a group and waits.
  result<outcomes> put(group_id group, const command::any& what);

  /// Reads a whole channel, asks for the last message of `own_of`, and waits.
  result<history> read(const channel_key& channel,
                       const std::string& own_of = {});

  result<channel_view> view(const channel_key& channel);
  result<user_view> view(const std::string& uid, int device_flag);

  /// Ends in order: everything is cut, the store is closed.
  void stop();

  /// Ends every actor in the middle of what it does: no cut, no farewell.
  void kill();

  /// Its disk has failed: it answers nothing any more.
  bool failed() const {
    return failed_;
  }

  /// Why; for a start that failed.
  const std::string& failure() const {
    return failure_;
  }

  const storage::start_report& report() const {
    return *report_;
  }

private:
  struct config : caf::actor_system_config {
    config();
  };

  storage::store_options store_options_of(const std::string& folder) const;
  void on_disk_failed(const storage::error& why);
  void spawn_all(const std::string& folder);
  void spawn_appliers(const std::string& folder);
  void spawn_host();
  group_id group_of(const channel_key& channel) const;
  std::future<result<outcomes>> send(group_id group,
                                     const std::vector<command::any>& what);
  const applier_actor& applier_of(group_id group) const;
  template <class T, class Message>
  result<T> ask(group_id group, std::shared_ptr<Message> what);
  void end(bool in_order);

  std::function<std::uint64_t()> now_;
  small_disk disk_;
  std::once_flag first_failure_;
  std::string failure_;
  std::atomic<bool> failed_{false};
  bool ended_ = false;
  config config_;
  std::unique_ptr<caf::actor_system> system_;
  std::shared_ptr<storage::start_report> report_;
  std::shared_ptr<cluster::host_status> status_;
  metrics_ptr metrics_ = std::make_shared<metrics>();
  /// The data directory is locked as long as it lives.
  std::weak_ptr<const storage::log_store> store_;
  log_writer_actor writer_;
  std::vector<reader_actor> readers_;
  std::vector<applier_actor> appliers_;
  raft_host_actor host_;
};

/// A message made of views: the texts must live until it is encoded.
inline command::append_message
message(std::uint64_t id, const channel_key& channel, std::string_view from,
        std::string_view number, std::string_view payload) {
  command::append_message x;
  x.message_id = id;
  x.channel_type = channel.type;
  x.channel_id = channel.id;
  x.from_uid = from;
  x.client_msg_no = number;
  x.payload = payload;
  return x;
}

} // namespace jindou::test
