#pragma once

#include "messages/actors.hpp"
#include "messages/memory_gate.hpp"
#include "messages/metrics/metrics.hpp"
#include "storage/log/readers/reader.hpp"
#include "storage/start/damage_list.hpp"

#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <functional>
#include <memory>

namespace jindou::storage {

struct reader_options {
  /// Opened by whoever spawns; this actor's alone from then on.
  std::shared_ptr<reader> store;
  metrics_ptr counters;
  /// Called when the disk failed or a handler threw; the node ends the process
  /// in it.
  std::function<void(const error&)> fatal;
  /// Where damaged messages are named.
  std::shared_ptr<damage_list> damage = std::make_shared<damage_list>();
  /// Decides whether the node has memory for more load.
  memory_gate_ptr memory = std::make_shared<memory_gate>();
};

/// Memory of a READER.
class reader_state {
public:
  static constexpr const char* name = "jindou.reader";

  explicit reader_state(reader_actor::pointer self) : self_(self) {
    // nop
  }

  void start(reader_options options);
  void on_read(const read_rows_ptr& rows);
  void on_read(const read_entries& x);
  void on_read(const read_pages_ptr& x);
  void on_log_page(const log_page_request_ptr& x);
  void on_search(const search_own_ptr& x);
  std::string on_status() const;

  /// Ends the process: without this reader a part of the reads finds nobody.
  void fail() const;

private:
  errc read_step(read_rows& x);
  history page_of(const read_rows& x);
  void note_missing(const read_rows& x, const history& part);
  errc errc_of(const error& why) const;

  reader_actor::pointer self_;
  reader_options options_;
  std::uint64_t reads_ = 0;
};

/// Creates the behavior of a READER.
reader_actor::behavior_type
reading(reader_actor::stateful_pointer<reader_state> self,
        reader_options options);

} // namespace jindou::storage
