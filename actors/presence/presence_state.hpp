#pragma once

#include "actors/presence/presence_feed.hpp"
#include "actors/presence/presence_update.hpp"
#include "actors/presence/remote_rows.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <tuple>
#include <vector>

namespace jindou::actors {

/// The log-ins of all nodes as one node knows them. Pure.
///
/// Each node is the truth for its own sessions, and ends those that cannot stay
/// beside one with a higher stamp. So all come to the same without an arbiter,
/// also when a partition heals. A new session needs no such look: its stamp is
/// above all that are known.
class presence_state {
public:
  /// What an update means for this node.
  struct outcome {
    /// Each names one of its connections.
    std::vector<kick_request> kicks;
    /// Changes beyond the bound, or of sessions that are not the sender's.
    std::size_t dropped = 0;
  };

  /// Stamps a session of this node. Returns a number for `confirmed`.
  /// Units: `wall_ms` orders log-ins only where nodes have not heard each
  /// other.
  std::uint64_t log_in(presence_row x, std::int64_t wall_ms);

  void log_out(const presence_gone& x);

  /// Has the linked nodes end sessions. Returns a number for `confirmed`.
  std::uint64_t kick(kick_request x, std::int64_t wall_ms);

  void link_up(node_id node, std::uint64_t boot);
  void link_down(node_id node, std::int64_t now_ms);

  /// Returns what is to be sent to a node now.
  std::optional<presence_update> take(node_id to);

  /// Carries out an update of a linked node, which is to be told so.
  outcome hear(node_id from, const presence_update& x);

  /// A node has carried out the last update.
  void confirm(node_id by);

  /// Every linked node knows the changes up to this number.
  std::uint64_t confirmed() const;

  /// See `remote_rows::sweep`.
  void sweep(std::int64_t now_ms, std::size_t rows) {
    others_.sweep(now_ms, rows);
  }

  const remote_rows& others() const {
    return others_;
  }

  /// All that decides what it does next.
  auto state() const {
    return std::tie(own_, others_, feeds_, stamp_, changes_);
  }

private:
  std::uint64_t next_stamp(std::int64_t wall_ms);
  std::uint64_t tell(const presence_change& x);
  void carry_out(node_id from, const presence_row& x, outcome& out);
  void carry_out(node_id from, const presence_gone& x, outcome& out);
  void carry_out(node_id from, const presence_kick& x, outcome& out) const;

  by_session<presence_row> own_;
  remote_rows others_;
  /// One for each linked node.
  std::map<node_id, presence_feed> feeds_;
  /// The highest that was given or heard.
  std::uint64_t stamp_ = 0;
  std::uint64_t changes_ = 0;
};

} // namespace jindou::actors
