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
  /// The way to the log writer, which keeps a change until it is written.
  std::function<void(state_change)> write;
};

/// Fetches the damaged entries of this store anew from other members, and
/// answers those. One question is open at a time, so it needs no credit of its
/// own; what gets no answer is asked of the next member. For one thread.
/// Errors: those of reading the store.
class entry_repair {
public:
  entry_repair(connection db, repair_options options);

  void on_link(const peer::link_state& x);
  result<void> on_batch(const peer::batch& x);

  /// Once a second.
  result<void> on_tick();

private:
  struct lost_row {
    std::optional<own_entry> entry;
    /// The tick from which it is looked at again.
    std::uint64_t due = 0;
    std::uint64_t asked = 0;
    /// The log writer has its bytes.
    bool fetched = false;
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
