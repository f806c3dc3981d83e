#pragma once

#include "messages/metrics/metrics.hpp"
#include "storage/repair/covered_log.hpp"
#include "storage/start/damage_list.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace jindou::storage {

struct repair_options {
  std::shared_ptr<damage_list> damage;
  metrics_ptr counters;
  peer::sender send;
  /// Passes a change to the log writer, which keeps the change until it is
  /// written.
  std::function<void(state_change)> write;
};

/// Replaces corrupt log entries of this store with copies from other members,
/// and serves the same requests from them. Only one request is outstanding at a
/// time, so the class needs no flow control of its own. A request without a
/// response is retried with the next member. Not thread-safe.
/// Errors: errors from reading the store.
class entry_repair {
public:
  entry_repair(connection db, repair_options options);

  void on_link(const peer::link_state& x);
  result<void> on_batch(const peer::batch& x);

  /// Checks the corrupt rows and requests the next one that is due. Call it
  /// once per second.
  result<void> on_tick();

private:
  struct lost_row {
    std::optional<own_entry> entry;
    /// The tick at which the row is next checked or requested.
    std::uint64_t due = 0;
    std::uint64_t asked = 0;
    /// True if a copy of the entry has arrived and was passed to the log
    /// writer.
    bool fetched = false;
    /// True if the row is released for erasure, so it needs no repair.
    bool released = false;
    bool reported = false;
  };

  std::vector<position> still_damaged();
  result<bool> look_at(position pos, lost_row& row);
  void ask_next();
  result<void> answer(const peer::link_state& to, entry_name name);
  void on_answer(const repair_record& x);
  void send(const peer::link_state& to, const repair_record& x) const;

  covered_log log_;
  repair_options options_;
  std::map<node_id, peer::link_state> links_;
  std::map<position, lost_row> rows_;
  std::optional<entry_name> open_;
  std::uint64_t ticks_ = 0;
};

} // namespace jindou::storage
