#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "actors/sessions/presence/online_users.hpp"
#include "messages/pools/session.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// Lists client connections in the format of v2. Pure.
namespace jindou::actors::http {

/// What a list shows about one connection.
struct connection_row {
  online_session who;
  /// False if the node of the connection did not respond. The members below are
  /// then empty.
  bool detailed = false;
  std::string address = {};
  std::string device_id = {};
  std::uint8_t version = 0;
  session_load load = {};
};

/// Returns the value by which a connection is sorted.
using connection_rank = std::uint64_t (*)(const connection_row&);

/// The parameters of GET /connz.
struct connections_request {
  /// Only connections whose uid contains this text are listed.
  std::string uid;
  /// Only connections on this node are listed. 0 means all nodes.
  std::uint64_t node = 0;
  /// Null sorts by id.
  connection_rank rank = nullptr;
  bool descending = false;
  std::size_t offset = 0;
  std::size_t limit = 0;
};

/// Parses the query. `limit_name` is the name of the page size parameter. As in
/// v2, a numeric parameter with a non-numeric value is treated as absent.
connections_request parse_connections(std::string_view query,
                                      std::string_view limit_name);

/// Filters and sorts connections, and keeps those that are needed for the
/// requested page.
class connection_list {
public:
  explicit connection_list(const connections_request& by) : by_(by) {
    // nop
  }

  /// Adds the sessions of this node.
  void add_own(const session_table& all);

  /// Adds a session of another node, without details.
  void add_plain(const online_session& x);

  /// Adds the result of `report_connections` on another node. Returns false,
  /// and adds nothing, if `report` is something else.
  bool add_report(std::string_view report);

  /// Returns the number of connections on the requested nodes, ignoring the uid
  /// filter.
  std::size_t total() const {
    return total_;
  }

  /// Returns the requested page as a JSON array. `self` is the id of this node.
  /// Units: `now` is in milliseconds since 1970.
  std::string page_json(std::uint64_t now, node_id self);

  /// Returns the total and all rows up to the end of the page, for
  /// `add_report`.
  std::string report();

private:
  bool count(std::string_view uid, node_id node);
  bool precedes(const connection_row& a, const connection_row& b) const;
  bool may_be_on_page(const connection_row& x) const;
  void keep(connection_row x);
  void drop_beyond_page();

  const connections_request& by_;
  std::vector<connection_row> rows_;
  /// True if the first `offset + limit` rows exist and are sorted.
  bool full_ = false;
  std::size_t total_ = 0;
};

/// The start of the line that asks another member for its connections. The
/// query of `/connz` follows.
constexpr std::string_view connections_question = "/connz?";

/// Returns this node's response to such a line.
std::string report_connections(const session_table& all, std::string_view line);

/// The body of POST /conn/kick and POST /conn/remove.
struct connection_request {
  std::string uid;
  /// The connection id as it appears in JSON. See `shown_connection_id`.
  std::uint64_t shown_id = 0;
  /// `node` is the node that has the connection, and `by_node` is the node that
  /// is asked to close it. 0 means any node.
  std::uint64_t node = 0;
  std::uint64_t by_node = 0;
};

connection_request parse_connection(json_fields& x);

/// Formats a duration, for example as "1d2h3m4s".
std::string duration_text(std::uint64_t seconds);

} // namespace jindou::actors::http
