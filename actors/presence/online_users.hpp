#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/wire/reason.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace jindou {
class session;
} // namespace jindou

namespace jindou::actors {

class session_table;

/// One established session, on whatever node.
struct online_device {
  connection_id connection = 0;
  std::uint8_t flag = 0;
  device_level level = device_level::slave;

  node_id node() const {
    return static_cast<node_id>(connection >> 54);
  }

  bool operator==(const online_device&) const = default;
};

struct online_session {
  std::string uid;
  online_device device;
};

/// A session of this node has logged in or is gone.
struct online_change {
  std::string_view uid;
  online_device device;
  bool online = false;
  /// Sessions of the user on all linked nodes after the change: with the same
  /// flag, and all.
  std::size_t of_flag = 0;
  std::size_t total = 0;
};

/// Which sessions of a user are to end, and how; see `session::close`.
struct kick_request {
  std::string uid;
  /// 0: any.
  connection_id connection = 0;
  /// Nothing: any.
  std::optional<std::uint8_t> flag = {};
  wire::reason why = wire::reason::connect_kick;
  std::string text = {};
  std::chrono::milliseconds linger{0};

  bool names(const online_device& x) const {
    return (connection == 0 || connection == x.connection)
           && (!flag || *flag == x.flag);
  }

  /// Closes an established session of that user if it is named.
  void apply_to(session& x) const;

  bool operator==(const kick_request&) const = default;
};

/// The sessions of the other linked nodes. Any thread; does not block.
class remote_sessions {
public:
  virtual ~remote_sessions() = default;

  virtual void append_devices(std::string_view uid,
                              std::vector<online_device>& out) const = 0;

  /// Returns at most `limit` behind `after`, by uid and connection.
  virtual std::vector<online_session> page(const online_session& after,
                                           std::size_t limit) const = 0;

  /// Answers when all have carried it out, or have had their time for it.
  virtual void kick(kick_request x, reply_ptr<void> done) = 0;
};

/// Who is on line, here or on a linked node. Cheap to copy; any thread.
class online_users {
public:
  /// Nobody is.
  online_users();

  /// Shape: a node alone has no `others`.
  explicit online_users(std::shared_ptr<const session_table> own,
                        std::shared_ptr<remote_sessions> others = nullptr);

  /// Returns the sessions of this node first.
  std::vector<online_device> devices(std::string_view uid) const;

  /// Who has no master device on line is off line.
  bool has_master(std::string_view uid) const;

  /// Returns the other nodes on which `uid` has a session, each once.
  std::vector<node_id> other_nodes(std::string_view uid) const;

  /// Walks the sessions of the other nodes; see `remote_sessions::page`.
  std::vector<online_session> page_of_others(const online_session& after,
                                             std::size_t limit) const;

  /// Ends sessions wherever they are; that there are none is no error.
  void kick(kick_request x, reply_ptr<void> done) const;

  /// Ends those of this node.
  void kick_here(const kick_request& x) const;

private:
  std::shared_ptr<const session_table> own_;
  std::shared_ptr<remote_sessions> others_;
};

} // namespace jindou::actors
