#pragma once

#include "actors/presence/online_users.hpp"
#include "actors/presence/session_key.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <string_view>
#include <tuple>
#include <vector>

namespace jindou::actors {

/// What this node knows of the sessions of the others. Pure.
///
/// The rows of a node without a link are *away*: they count for nothing, and
/// are kept to stand in from the next link until its list has ended. Rows die
/// all at once, by the number of the list that named them last, and are freed
/// little by little.
class remote_rows {
public:
  static constexpr std::int64_t away_ms_max = 30'000;

  /// The default is 2.5 million sessions on each of four others, 1 GB.
  explicit remote_rows(std::size_t rows_max = 10'000'000)
      : rows_max_(rows_max) {
    // nop
  }

  void link_up(node_id node, std::uint64_t boot);
  void link_down(node_id node, std::int64_t now_ms);
  void begin_list(node_id node);

  /// Rows die that were not named since `begin_list`.
  void end_list(node_id node);

  /// False: there are too many.
  bool add(std::string_view uid, online_device x);
  void remove(std::string_view uid, connection_id connection);

  /// Ends what was away for too long, and frees the dead among the next `rows`.
  void sweep(std::int64_t now_ms, std::size_t rows);

  /// See `remote_sessions`.
  void append_devices(std::string_view uid,
                      std::vector<online_device>& out) const;
  std::vector<online_session> page(const online_session& after,
                                   std::size_t limit) const;

  /// Rows in memory, also those that are away or dead.
  std::size_t size() const {
    return rows_.size();
  }

  /// All that decides what it does next.
  auto state() const {
    return std::tie(rows_, sources_, swept_to_, has_dead_);
  }

private:
  struct row {
    std::uint32_t list = 0;
    std::uint8_t flag = 0;
    device_level level = device_level::slave;

    auto state() const {
      return std::tie(list, flag, level);
    }
  };

  struct source {
    bool linked = false;
    std::uint64_t boot = 0;
    /// The number of its latest list, and of the oldest whose rows live.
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
  /// Where the walk that frees goes on; no connection: none is under way.
  session_key swept_to_;
  /// Rows have died since the last walk began.
  bool has_dead_ = false;
};

} // namespace jindou::actors
