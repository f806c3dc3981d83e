#pragma once

#include "messages/actors.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "storage/backup/base/copy_queue.hpp"
#include "storage/backup/base/store_copier.hpp"
#include "storage/cut_work.hpp"
#include "storage/log/log_store.hpp"
#include "storage/log/write_watch.hpp"
#include "storage/store_health.hpp"

#include <caf/actor_clock.hpp>
#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <chrono>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>

namespace jindou::storage {

struct log_writer_options {
  /// Opened by whoever spawns, since others need the start report, too.
  std::shared_ptr<log_store> store;
  metrics_ptr counters;
  /// Called once when the disk failed or a handler threw, and nothing may be
  /// answered any more; the node ends the process in it.
  std::function<void(const error&)> fatal;
  shared_options config{};
  /// How often the free space is measured; 0 = never.
  std::chrono::milliseconds probe{0};
  /// Replaces the measurement, for tests.
  std::function<std::uint64_t()> free_bytes{};
  std::shared_ptr<store_health> health = std::make_shared<store_health>();
  /// Looked at in each flush, so whoever orders a copy sends one.
  std::shared_ptr<copy_queue> copies = std::make_shared<copy_queue>();
};

/// Memory of the LOG WRITER: what waits for the next flush.
class log_writer_state {
public:
  static constexpr const char* name = "jindou.log-writer";

  explicit log_writer_state(log_writer_actor::pointer self) : self_(self) {
    // nop
  }

  void start(log_writer_options options);

  void on_order(const log_order_ptr& order);
  void on_work(const cut_work_ptr& work);
  void on_quarantine(const quarantine_row_ptr& row);
  void on_order(const quarantine_order& order);
  void on_snapshot(const snapshot_work_ptr& work);
  void on_flush();
  std::string on_status() const;

  /// Flushes what was collected, empties the write-ahead log, closes.
  void on_exit(const caf::error& reason);

private:
  /// An order in a flush; one that follows a failed one takes no part.
  struct ordered {
    log_order_ptr order;
    bool follows = false;
  };

  /// What goes into one flush, taken out of the queues.
  struct share {
    std::vector<ordered> orders;
    cut_work_ptr cut;
    cut_work_ptr fold;
    std::vector<quarantine_row_ptr> events;
  };

  /// A damaged replica that is not noted yet, and whether the applier knows.
  struct damage {
    cut_work_ptr work;
    bool told = false;
  };

  void wake();
  void go_on();
  bool works_wait() const;

  bool is_held_up() const {
    return watch_.obstacle() != fault::none;
  }

  bool follows(const log_batch& batch);
  void take_orders(share& to);
  share take_share();
  result<flush_report> write(const share& x);
  void succeeded(const share& x, flush_report done);
  void put_back(const share& x, const error& why);
  void checkpoint();
  void finish_erasure(std::int64_t to_ms);
  void close();
  void flush();
  void set_aside();
  void probe();
  void answer(const log_order& order, flush_result x);
  void fail(const error& why);
  void fail_on(const result<void>& outcome);
  void write_chunk(const snapshot_work& x);
  void install(const snapshot_work_ptr& x);
  errc refusal_of(group_id group, const error& why);
  void delete_unused_rows();
  void delete_after(std::chrono::milliseconds pause);

  log_writer_actor::pointer self_;
  log_writer_options options_;
  std::deque<log_order_ptr> orders_;
  std::deque<cut_work_ptr> cuts_;
  std::deque<cut_work_ptr> folds_;
  std::deque<damage> asides_;
  std::deque<quarantine_row_ptr> events_;
  /// Number of the last job that was made durable, by group.
  std::map<group_id, std::uint64_t> jobs_;
  /// When work that could not be written is tried again.
  caf::actor_clock::time_point retry_at_{};
  caf::actor_clock::time_point probe_at_{};
  store_copier copier_;
  /// When the next rows of replaced replicas are deleted. It is empty while
  /// there are none.
  std::optional<caf::actor_clock::time_point> delete_at_;
  /// The number of installed replicas that the applier does not use yet.
  std::size_t switching_ = 0;
  write_watch watch_;
  bool awake_ = false;
  bool failed_ = false;
};

/// Creates the behavior of the LOG WRITER.
log_writer_actor::behavior_type
log_writer(log_writer_actor::stateful_pointer<log_writer_state> self,
           log_writer_options options);

} // namespace jindou::storage
