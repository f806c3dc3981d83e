#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "actors/presence/online_users.hpp"
#include "messages/pools/session.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// Connections as v2 lists them. Pure.
namespace jindou::actors::http {

enum class connection_order : unsigned char { id, uptime, idle, version };

/// GET /connz.
struct connections_request {
  /// A part of the uid.
  std::string uid;
  /// 0: of all nodes.
  std::uint64_t node = 0;
  connection_order order = connection_order::id;
  bool descending = false;
  std::size_t offset = 0;
  std::size_t limit = 0;
};

/// As in v2, what is no number counts as not given.
connections_request parse_connections(std::string_view query,
                                      std::string_view limit_name);

/// Picks one page out of all connections.
class connection_list {
public:
  explicit connection_list(const connections_request& by) : by_(by) {
    // nop
  }

  /// Shape: `local` is null for a session of another node.
  void add(const online_session& x, const session_ptr& local);

  /// On the nodes that were asked for, whatever their uids.
  std::size_t total() const {
    return total_;
  }

  /// The array of the page. Units: `now` in ms since 1970.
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

/// POST /conn/kick and /conn/remove.
struct connection_request {
  std::string uid;
  /// See `shown_connection_id`.
  std::uint64_t shown_id = 0;
  /// Where it is, and who is to end it; 0: any node.
  std::uint64_t node = 0;
  std::uint64_t by_node = 0;
};

connection_request parse_connection(json_fields& x);

/// "1d2h3m4s".
std::string duration_text(std::uint64_t seconds);

} // namespace jindou::actors::http
