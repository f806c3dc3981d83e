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
struct session_end;
} // namespace jindou

namespace jindou::actors {

class session_table;

/// One logged-in session on any node.
struct online_device {
  connection_id connection = 0;
  std::uint8_t flag = 0;
  device_level level = device_level::slave;
  /// See `session_identity::without_level`.
  bool without_level = false;

  /// True if it keeps its user out of `msg.offline`.
  bool counts_as_online() const {
    return level == device_level::master || without_level;
  }

  node_id node() const {
    return static_cast<node_id>(connection >> 54);
  }

  bool operator==(const online_device&) const = default;
};

/// Shape: `x` must be logged in, as every session in the session table is.
online_device online_device_of(const session& x);

struct online_session {
  std::string uid;
  online_device device;
  /// It is empty for a session on a node of the last release.
  std::string device_id = {};
};

/// Reports that a session has logged in or has ended.
struct online_change {
  std::string_view uid;
  online_device device;
  bool online = false;
  /// `session::silent_s` of a session that has ended.
  std::uint32_t silent_s = 0;
  std::string_view device_id = {};
  /// Null unless a session of this node has ended.
  const session_end* end = nullptr;
};

/// The result refers to the texts of `x`.
inline online_change change_of(const online_session& x, bool online) {
  return {x.uid, x.device, online, 0, x.device_id};
}

inline online_session session_of(const online_change& x) {
  return {std::string{x.uid}, x.device, std::string{x.device_id}};
}

/// A request to close some sessions of a user. `session::close` explains `why`,
/// `text` and `linger`.
struct kick_request {
  std::string uid;
  /// The connection to close. 0 matches every connection.
  connection_id connection = 0;
  /// The device flag of the sessions to close. No value matches every flag.
  std::optional<std::uint8_t> flag = {};
  wire::reason why = wire::reason::connect_kick;
  std::string text = {};
  std::chrono::milliseconds linger{0};
  /// Only the sessions of this device end, unless it is empty. The last two
  /// fields are never sent to another node, which learns them from the log.
  std::string device_id = {};
  /// True if a master device has a new token. The request then spares
  /// `device_id`, and revokes no JWT.
  bool is_new_token = false;

  bool names(const online_device& x) const {
    return (connection == 0 || connection == x.connection)
           && (!flag || *flag == x.flag);
  }

  /// The request of another node arrives once for each connection, and must not
  /// end the others.
  bool is_logout_of_device() const {
    return connection == 0 && (flag || !device_id.empty()) && !is_new_token;
  }

  /// Closes the session `x` if this request ends it. `x` must be a logged-in
  /// session of `uid`.
  void apply_to(session& x) const;

  bool operator==(const kick_request&) const = default;
};

/// Gives access to the sessions of the other nodes to which this node has a
/// link. It is thread-safe and does not block.
class remote_sessions {
public:
  virtual ~remote_sessions() = default;

  virtual void append_devices(std::string_view uid,
                              std::vector<online_device>& out) const = 0;

  virtual void append_sessions(std::string_view uid,
                               std::vector<online_session>& out) const = 0;

  /// Returns at most `limit` sessions that follow `after`, sorted by uid and
  /// connection.
  virtual std::vector<online_session> page(const online_session& after,
                                           std::size_t limit) const = 0;

  /// Asks all connected nodes to close the sessions that match `x`. Completes
  /// `done` when all of them have confirmed the request, or after a timeout.
  virtual void kick(kick_request x, reply_ptr<void> done) = 0;
};

/// Looks up which users are online on this node or on a linked node. It is
/// thread-safe and cheap to copy.
class online_users {
public:
  /// Creates an instance in which no user is online.
  online_users();

  /// Combines the sessions of this node (`own`) with those of the other nodes.
  /// Shape: `others` is null on a single node.
  explicit online_users(std::shared_ptr<const session_table> own,
                        std::shared_ptr<remote_sessions> others = nullptr);

  /// Returns all sessions of `uid`. The sessions of this node come first.
  std::vector<online_device> devices(std::string_view uid) const;

  /// Returns the same with the device ids, which takes longer.
  std::vector<online_session> sessions(std::string_view uid) const;

  /// Returns the other nodes on which `uid` has a session, without duplicates.
  std::vector<node_id> other_nodes(std::string_view uid) const;

  /// Returns one page of the sessions of other nodes. See
  /// `remote_sessions::page`.
  std::vector<online_session> page_of_others(const online_session& after,
                                             std::size_t limit) const;

  /// Closes the matching sessions on this node and on all linked nodes. It is
  /// not an error if no session matches.
  void kick(kick_request x, reply_ptr<void> done) const;

  /// Closes the matching sessions on this node only.
  void kick_here(const kick_request& x) const;

private:
  std::shared_ptr<const session_table> own_;
  std::shared_ptr<remote_sessions> others_;
};

} // namespace jindou::actors
