#include "cluster/raft/job_queue.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/mutant.hpp"

#include <utility>

namespace jindou::raft {

std::uint64_t job_queue::write(hard_state hs) {
  JINDOU_MUTANT_POINT("vote-not-on-disk", hs.vote = 0);
  open().vote = hs;
  return open_->job;
}

std::uint64_t job_queue::write(const entry& x) {
  open().append.push_back(x);
  open_bytes_ += x.bytes.size();
  return open_->job;
}

void job_queue::truncate(log_index from) {
  auto& unwritten = open().append;
  if (unwritten.empty() || from < unwritten.front().index)
    open_->cut_from = from;
  while (!unwritten.empty() && unwritten.back().index >= from) {
    open_bytes_ -= unwritten.back().bytes.size();
    unwritten.pop_back();
  }
}

std::optional<log_job> job_queue::take() {
  if (!open_)
    return {};
  taken_job_ = open_->job;
  open_bytes_ = 0;
  return std::exchange(open_, std::nullopt);
}

void job_queue::finished(std::uint64_t job) {
  // Only jobs that `take` has returned can finish.
  JINDOU_ASSERT(job <= taken_job_);
  JINDOU_ASSERT(job > persisted_job_); // Jobs finish once and in order.
  persisted_job_ = job;
}

void job_queue::tick() {
  if (watched_job_ <= persisted_job_) {
    watched_job_ = taken_job_;
    watched_ticks_ = 0;
  }
  ++watched_ticks_;
}

log_job& job_queue::open() {
  if (!open_) {
    open_.emplace();
    open_->group = group_;
    open_->job = taken_job_ + 1;
  }
  return *open_;
}

} // namespace jindou::raft
