#pragma once

#include "messages/log/store.hpp"
#include "messages/raft/raft.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <tuple>

namespace jindou::raft {

/// What a replica asks of its disk. All that changes between two `take`s is one
/// job, the open one; jobs are numbered from 1 and done in that order.
class job_queue {
public:
  explicit job_queue(group_id group) : group_(group) {
    // nop
  }

  /// Adds to the open job and returns its number.
  std::uint64_t write(hard_state hs);
  std::uint64_t write(const entry& x);

  /// Has the entries at and above `from` dropped.
  void cut(log_index from);

  /// Closes the open job, if there is one.
  std::optional<log_job> take();

  /// Notes that `job` and all before it are done.
  void finished(std::uint64_t job);

  /// Lets unfinished jobs age.
  void tick();

  /// Ticks for which some job has been waiting, at least.
  unsigned waited() const {
    return watched_job_ > persisted_job_ ? watched_ticks_ : 0;
  }

  /// Job up to which everything is durable.
  std::uint64_t persisted() const {
    return persisted_job_;
  }

  std::size_t open_entries() const {
    return open_ ? open_->append.size() : 0;
  }

  std::size_t open_bytes() const {
    return open_bytes_;
  }

  /// See `core::state`.
  auto state() const {
    return std::tie(open_, taken_job_, persisted_job_, watched_job_,
                    watched_ticks_);
  }

private:
  log_job& open();

  group_id group_;
  std::optional<log_job> open_;
  std::size_t open_bytes_ = 0;
  std::uint64_t taken_job_ = 0;
  std::uint64_t persisted_job_ = 0;
  std::uint64_t watched_job_ = 0; // one job is timed at a time
  unsigned watched_ticks_ = 0;
};

} // namespace jindou::raft
