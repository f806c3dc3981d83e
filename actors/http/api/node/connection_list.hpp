#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "actors/presence/online_users.hpp"
#include "messages/pools/session.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// Lists client connections in the format of v2. Pure.
namespace jindou::actors::http {

enum class connection_order : unsigned char { id, uptime, idle, version };

/// The parameters of GET /connz.
struct connections_request {
  /// Only connections whose uid contains this text are listed.
  std::string uid;
  /// Only connections on this node are listed. 0 means all nodes.
  std::uint64_t node = 0;
  connection_order order = connection_order::id;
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

  /// Adds a candidate. `local` is null for a session on another node.
  void add(const online_session& x, const session_ptr& local);

  /// Returns the number of connections on the requested nodes, ignoring the uid
  /// filter.
  std::size_t total() const {
    return total_;
  }

  /// Returns the requested page as a JSON array.
  /// Units: `now` is in milliseconds since 1970.
  std::string page_json(std::uint64_t now);

private:
  struct row {
    std::int64_t rank = 0;
    online_session who;
    session_ptr local;
  };

  void drop_beyond_page();

  const connections_request& by_;
  std::vector<row> rows_;
  std::size_t total_ = 0;
};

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
