#pragma once

#include "storage/log/readers/read_pages.hpp"
#include "storage/state/applier/background_delay.hpp"
#include "storage/state/applier/served_replicas.hpp"

#include <chrono>
#include <cstddef>
#include <deque>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

namespace jindou::storage {

/// Decides when the applier runs a query, so that no query delays `apply` for
/// long (ADR 18). A query that lacks a page runs again after a reader has
/// loaded it, and one that lacks a lock after its release. Many queries in a
/// row let the other messages of the mailbox pass.
///
/// Shape: a query can run several times. It changes only caches, and responds
/// only if `must_repeat` is false.
class query_runner {
public:
  /// The work after which other messages pass, in steps of SQL statements and
  /// accesses to replicas. It takes about a millisecond. It is no time, so that
  /// tests can be repeated.
  static constexpr std::size_t slice_steps = 512;

  /// What a query counts without its statements.
  static constexpr std::size_t query_steps = 16;

  /// A scan finds only one missing page in each attempt, so its work would grow
  /// with the square of its length. The applier therefore waits for the disk
  /// after this many attempts, or once they have taken about 30 ms.
  static constexpr std::size_t rounds_max = 100;
  static constexpr std::size_t lost_steps_max = 32 * slice_steps;

  /// The work that does not count as lost, for each missing page that it finds.
  static constexpr std::size_t steps_per_page = 64;

  /// A query is dropped after this time. It is longer than the deadline of a
  /// request, because the node reads its API tokens and system accounts only
  /// once, while the applier loads its replicas. A query that calls
  /// `repeat_later` is dropped at that deadline.
  static constexpr std::chrono::seconds wait_max{60};

  /// Further background queries end the delay of the oldest ones. A service has
  /// at most about 1,500 at a time.
  static constexpr std::size_t delayed_max = 4'096;

  query_runner(applier_actor::pointer self, const applier_options& options,
               served_replicas& replicas)
      : self_(self), options_(options), replicas_(replicas) {
    // nop
  }

  /// Runs `query` now, or after the queries that wait.
  template <class Query>
  void run(Query query) {
    delay_.count_query();
    if (!queue_.empty() || spent_ >= slice_steps)
      return enqueue({std::move(query), clock::now()});
    start(std::move(query), {});
  }

  /// Runs a query that probably finds none of its many rows in the caches.
  /// Other queries pass it, but each slice runs at least one.
  template <class Query>
  void run_cold(Query query) {
    cold_.push_back({std::move(query), clock::now()});
    plan_slice();
  }

  /// Runs a query for which no user waits. While the node is overloaded, it
  /// first waits for `background_delay`.
  void run_in_background(std::function<void()> query);

  /// Runs a short query now.
  template <class Query>
  void run_urgent(Query query) {
    start(std::move(query), {.run = {}, .since = {}, .urgent = true});
  }

  /// Runs a query now that changes its request. It waits for the disk, and must
  /// continue where it was if it has lacked a lock.
  template <class Query>
  void run_changing(Query query) {
    start(std::move(query),
          {.run = {}, .since = {}, .urgent = true, .changes_request = true});
  }

  /// True if the running query has lacked a page or a lock.
  bool must_repeat() const {
    return cached_reads::has_missed() || replicas_.is_blocked();
  }

  /// The running query calls this if it has done enough work for one turn.
  void repeat_later() {
    repeats_ = true;
  }

  /// Runs the next slice of the queries that wait.
  void on_slice();

  /// Runs the queries again whose locks were released.
  void retry_unblocked(query_progress::lock_set released);

  /// Runs the query again for which a reader has loaded pages.
  void on_loaded(read_pages& x);

  const reader_actor& next_reader() {
    return options_.readers[next_reader_++ % options_.readers.size()];
  }

private:
  using clock = std::chrono::steady_clock;

  template <class Query>
  void start(Query query, waiting_query x) {
    if (attempt(query, x, options_.read_cached))
      return;
    x.run = std::move(query);
    x.since = clock::now();
    postpone(std::move(x));
  }

  /// Returns false if the query must run again.
  template <class Query>
  bool attempt(Query& query, waiting_query& x, const cached_read& read) {
    std::optional<cached_reads> reads;
    if (!x.changes_request)
      reads.emplace(read);
    const auto running = replicas_.attempt(x.progress);
    repeats_ = false;
    const auto accesses_before = replicas_.accesses();
    query();
    last_steps_ = query_steps + (reads ? reads->steps() : 0);
    spent_ += last_steps_ + (replicas_.accesses() - accesses_before);
    missing_.clear();
    if (reads)
      missing_ = std::move(reads->missing());
    return missing_.empty() && !repeats_ && !replicas_.is_blocked();
  }

  void retry_first(std::deque<waiting_query>& of);
  void retry(waiting_query x);
  void postpone(waiting_query x);
  void enqueue(waiting_query x);
  void plan_slice();
  void note_queue();
  void release_delayed();

  applier_actor::pointer self_;
  const applier_options& options_;
  served_replicas& replicas_;
  std::deque<waiting_query> queue_;
  std::deque<waiting_query> cold_;
  background_delay delay_;
  /// Their `since` is of the actor clock, as `release_at_` is.
  std::deque<waiting_query> delayed_;
  /// The time of the timer for the oldest of them.
  std::optional<clock::time_point> release_at_;
  /// The queries that wait for a lock.
  std::vector<waiting_query> blocked_;
  /// The work since other messages have last passed.
  std::size_t spent_ = 0;
  std::size_t last_steps_ = 0;
  bool is_slice_planned_ = false;
  /// Why the last attempt must be repeated.
  std::vector<file_range> missing_;
  bool repeats_ = false;
  std::size_t next_reader_ = 0;
};

} // namespace jindou::storage
