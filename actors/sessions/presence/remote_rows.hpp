#pragma once

#include "actors/sessions/presence/online_users.hpp"
#include "actors/sessions/presence/session_key.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <string_view>
#include <tuple>
#include <vector>

namespace jindou::actors {

/// The sessions of the other nodes as this node knows them, with one row per
/// session. Pure.
///
/// While the link to a node is down, its rows are *away*: lookups ignore them,
/// but they are kept. If the link comes back in time, they are used again until
/// the node has sent its new full list. Each row stores the number of the last
/// list that contained it. So all rows of older lists can be marked as *dead*
/// in one step. Their memory is freed gradually.
class remote_rows {
public:
  static constexpr std::int64_t away_ms_max = 30'000;

  /// The default limit allows 2.5 million sessions on each of four other nodes,
  /// which needs about 2 GB.
  explicit remote_rows(std::size_t rows_max = 10'000'000)
      : rows_max_(rows_max) {
    // nop
  }

  void link_up(node_id node, std::uint64_t boot);
  void link_down(node_id node, std::int64_t now_ms);
  void begin_list(node_id node);

  /// Call it when `node` has finished sending the list of all its sessions. Its
  /// stored sessions that were not added again since `begin_list` become
  /// outdated (dead).
  void end_list(node_id node);

  /// Adds or updates a session of another node. Returns false if the session is
  /// new and the table is full.
  bool add(std::string_view uid, online_device x, std::string device_id = {});
  void remove(std::string_view uid, connection_id connection);

  /// Frees outdated sessions in small steps. First, all sessions of a node
  /// become outdated if its link has been down for `away_ms_max`. Then the
  /// function checks the next `rows` sessions and frees the outdated ones.
  void sweep(std::int64_t now_ms, std::size_t rows);

  /// These functions look up sessions on other nodes for `remote_sessions`.
  /// `append_devices` adds the online devices of `uid` to `out`. `page` returns
  /// at most `limit` sessions that follow `after`.
  void append_devices(std::string_view uid,
                      std::vector<online_device>& out) const;
  void append_sessions(std::string_view uid,
                       std::vector<online_session>& out) const;
  std::vector<online_session> page(const online_session& after,
                                   std::size_t limit) const;

  /// Returns the number of sessions in memory. This includes the sessions of
  /// disconnected nodes, and outdated sessions that are not freed yet.
  std::size_t size() const {
    return rows_.size();
  }

  /// Returns the complete state, so that simulation tests can compare
  /// instances.
  auto state() const {
    return std::tie(rows_, sources_, swept_to_, has_dead_);
  }

private:
  struct row {
    std::uint32_t list = 0;
    std::uint8_t flag = 0;
    device_level level = device_level::slave;
    std::string device_id = {};

    auto state() const {
      return std::tie(list, flag, level);
    }
  };

  struct source {
    bool linked = false;
    std::uint64_t boot = 0;
    /// The full session lists that the node sends are numbered, and `list` is
    /// the latest number. A session is outdated if the last list that contained
    /// it has a number below `oldest`.
    std::uint32_t list = 0, oldest = 0;
    std::int64_t away_until_ms = INT64_MAX;

    auto state() const {
      return std::tie(linked, boot, list, oldest, away_until_ms);
    }
  };

  using entry = by_session<row>::value_type;

  static online_device device_of(const entry& x);
  bool is_dead(const entry& x) const;
  bool counts(const entry& x) const;
  void end_older_lists(source& x);

  std::size_t rows_max_;
  by_session<row> rows_;
  std::map<node_id, source> sources_;
  /// The session at which the next call of `sweep` continues to search for
  /// outdated sessions. Connection 0 means that no search is in progress.
  session_key swept_to_;
  /// True if sessions have become outdated since `sweep` last began to search
  /// the table, so that another search is needed.
  bool has_dead_ = false;
};

} // namespace jindou::actors
