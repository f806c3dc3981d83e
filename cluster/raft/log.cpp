#include "cluster/raft/log.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/mutant.hpp"

#include <algorithm>
#include <utility>

namespace jindou::raft {

log::log(const restored& from, std::vector<entry> tail,
         std::size_t cache_bytes_max)
    : runs_{{from.first_index, from.first_term}},
      last_(from.last),
      durable_(from.last),
      applied_(from.applied),
      cache_bytes_max_(cache_bytes_max) {
  JINDOU_ASSERT(from.first_index <= from.applied);
  JINDOU_ASSERT(from.applied + tail.size() == from.last);
  if (!from.terms.empty() && from.terms.front().first > from.first_index + 1) {
    runs_.push_back({from.first_index + 1, unknown_term});
    JINDOU_MUTANT_POINT("unknown-term-is-first", runs_.pop_back());
  }
  for (const auto& run : from.terms)
    if (run.first > from.first_index && run.term > runs_.back().term)
      runs_.push_back(run);
  JINDOU_ASSERT(runs_.back().first <= last_);
  auto index = from.applied;
  for (auto& x : tail) {
    JINDOU_ASSERT(x.index == ++index && x.term == term_at(index));
    unapplied_bytes_ += x.bytes.size();
    entries_.push_back(std::move(x));
  }
}

term_t log::term_at(log_index index) const {
  JINDOU_ASSERT(index >= snapshot_index() && index <= last_);
  auto after = std::upper_bound(
    runs_.begin(), runs_.end(), index,
    [](log_index i, const term_run& run) { return i < run.first; });
  return std::prev(after)->term;
}

log_index log::last_possible_match(log_index index, term_t term) const {
  index = std::min(index, last_);
  for (auto run = runs_.rbegin(); run != runs_.rend(); ++run) {
    if (run->first <= index && run->term <= term)
      return run->term == unknown_term ? 0 : index;
    index = std::min(index, run->first - 1);
  }
  return 0;
}

bool log::newer_than(log_index index, term_t term) const {
  JINDOU_MUTANT_POINT("vote-by-index", return last_ > index);
  return last_term() != term ? last_term() > term : last_ > index;
}

std::uint64_t log::job_of(log_index index) const {
  JINDOU_ASSERT(index <= last_);
  if (index <= durable_)
    return 0;
  auto reaches = [index](const share& x) { return x.last >= index; };
  return std::find_if(shares_.begin(), shares_.end(), reaches)->job;
}

const entry& log::at(log_index index) const {
  JINDOU_ASSERT(holds(index));
  return entries_[entries_.size() - 1 - (last_ - index)];
}

void log::append(entry x, std::uint64_t job) {
  JINDOU_ASSERT(x.index == last_ + 1);  // nothing is overwritten
  JINDOU_ASSERT(x.term >= last_term()); // terms rise along a log
  JINDOU_ASSERT(shares_.empty() || job >= shares_.back().job);
  ++last_;
  if (x.term > last_term())
    runs_.push_back({last_, x.term});
  if (shares_.empty() || shares_.back().job != job)
    shares_.push_back({job, last_});
  else
    shares_.back().last = last_;
  unapplied_bytes_ += x.bytes.size();
  entries_.push_back(std::move(x));
}

void log::cut(log_index from) {
  JINDOU_ASSERT(from > applied_ && from <= last_);
  for (; last_ >= from; --last_) {
    unapplied_bytes_ -= entries_.back().bytes.size();
    entries_.pop_back();
  }
  while (runs_.back().first > last_)
    runs_.pop_back();
  durable_ = std::min(durable_, last_);
  // Jobs under way still write the old entries: that says nothing about those
  // which get their indexes.
  auto kept = last_;
  JINDOU_MUTANT_POINT("durable-by-index", kept = from);
  for (auto& x : shares_)
    x.last = std::min(x.last, kept);
}

void log::finished(std::uint64_t job) {
  for (; !shares_.empty() && shares_.front().job <= job; shares_.pop_front())
    durable_ = shares_.front().last;
}

void log::applied(log_index index) {
  JINDOU_ASSERT(index >= applied_ && index <= durable_);
  for (auto i = applied_ + 1; i <= index; ++i) {
    unapplied_bytes_ -= at(i).bytes.size();
    cache_bytes_ += at(i).bytes.size();
  }
  applied_ = index;
  evict();
}

void log::forget(log_index index) {
  index = std::min(index, applied_);
  for (; !entries_.empty() && entries_.front().index <= index;
       entries_.pop_front())
    cache_bytes_ -= entries_.front().bytes.size();
}

void log::evict() {
  while (cache_bytes_ > cache_bytes_max_) {
    cache_bytes_ -= entries_.front().bytes.size();
    entries_.pop_front();
  }
}

} // namespace jindou::raft
