#include "tests/simulation/node.hpp"

#include "messages/basics/mutant.hpp"
#include "messages/log/record.hpp"
#include "tests/simulation/fingerprint.hpp"
#include "tests/simulation/report.hpp"

#include <algorithm>
#include <span>
#include <utility>

namespace jindou::sim {

namespace {

shared_bytes command_at(log_index index, term_t term, std::size_t body_bytes) {
  byte_vector bytes(record::head_bytes + body_bytes);
  record::stamp(bytes, {.kind = record::kind::command,
                        .index = index,
                        .term = term,
                        .log_time = index});
  return shared_bytes{std::move(bytes)};
}

disk disk_with(const std::vector<term_t>& terms) {
  log_job job;
  for (auto term : terms) {
    auto index = job.append.size() + 2;
    job.append.push_back(
      {index, term, raft::entry_kind::command, command_at(index, term, 0)});
    job.vote = raft::hard_state{term, 0};
  }
  disk res;
  res.execute(job);
  return res;
}

setup setup_of(setup all, replica_id id) {
  all.core.self = id;
  return all;
}

void lower_to(log_index& lowest, log_index index) {
  lowest = lowest == 0 ? index : std::min(lowest, index);
}

} // namespace

void disk::execute(const log_job& job) {
  hs_ = job.vote.value_or(hs_);
  if (job.cut_from) {
    require(*job.cut_from <= last(), "H: a job cuts what is there");
    require(*job.cut_from > bootstrap_, "I9: the founding entry is never cut");
    entries_.resize(*job.cut_from - 1);
    prefixes_.resize(entries_.size());
  }
  for (const auto& x : job.append) {
    require(x.index == last() + 1, "H: a job appends at the end");
    if (x.kind == raft::entry_kind::membership)
      require(std::exchange(bootstrap_, x.index) == 0, "I9: one founding");
    entries_.push_back(x);
    prefixes_.push_back(fingerprint::of(prefixes_.back(), x));
  }
}

node::node(const setup& with, replica_id id, const std::vector<term_t>& terms)
    : setup_(setup_of(with, id)),
      durable_(disk_with(terms)),
      written_(durable_),
      core_(boot()) {
  // nop
}

std::vector<raft::member> node::everybody() const {
  std::vector<raft::member> res;
  for (node_id i = 1; i <= setup_.nodes; ++i)
    res.push_back({i, i, raft::member_role::voter});
  return res;
}

raft::core node::boot() const {
  raft::restored from;
  from.self = id();
  from.hs = durable_.hard_state();
  from.last = durable_.last();
  from.applied = stored_applied_;
  from.first_members.all = everybody();
  if (setup_.learners && !durable_.bootstrapped_by(from.applied))
    from.first_members.all.resize(id() == 1 ? 1 : 0);
  std::vector<raft::entry> tail;
  for (log_index i = 1; i <= from.last; ++i) {
    const auto& x = durable_.at(i);
    if (from.terms.empty() || from.terms.back().term != x.term)
      from.terms.push_back({i, x.term});
    if (i > from.applied)
      tail.push_back(x);
    else if (from.terms.size() > setup_.term_runs)
      from.terms.erase(from.terms.begin());
  }
  if (from.last > 1)
    from.log_time = record::peek(durable_.at(from.last).bytes.span()).log_time;
  return {setup_.core, from, std::move(tail)};
}

void node::restart(log_index applied) {
  stored_applied_ = std::clamp(applied, stored_applied_, core_.applied_index());
  apply_until_ = stored_applied_;
  written_ = durable_;
  jobs_.clear();
  fetches_.clear();
  setup_.core.seed = mix(setup_.core.seed);
  core_ = boot();
  flushed_ = {};
}

void node::receive(packet x) {
  if (x.heartbeat)
    core_.heard(x.message.from, *x.heartbeat);
  else
    core_.step(std::move(x.message));
}

raft::refused node::propose(std::size_t body_bytes) {
  auto bytes = command_at(core_.last() + 1, core_.term(), body_bytes);
  return core_.propose(core_.term(), std::span{&bytes, 1}).why;
}

void node::persist() {
  if (jobs_.empty())
    return;
  auto done = jobs_.front().job;
  JINDOU_MUTANT_POINT("jobs-out-of-order", done = jobs_.back().job);
  durable_.execute(jobs_.front());
  jobs_.erase(jobs_.begin());
  if (done > core_.persisted_job())
    core_.persisted(done);
}

void node::apply() {
  for (auto i = core_.applied_index() + 1; i <= apply_until_; ++i)
    require(fingerprint::of(written_.prefix(i - 1), core_.entry_at(i))
              == durable_.prefix(i),
            "I5: what is applied is on the disk of who applies it");
  core_.applied(apply_until_);
}

void node::fetch(bool readable) {
  for (const auto& x : std::exchange(fetches_, {})) {
    require(x.first <= x.last && x.last <= core_.applied_index(),
            "H: only applied entries are fetched");
    std::vector<raft::entry> found;
    std::size_t bytes = 0;
    for (auto i = x.first; readable && i <= x.last && bytes <= x.bytes; ++i) {
      found.push_back(durable_.at(i));
      bytes += found.back().bytes.size();
    }
    core_.fetched(x.to, durable_.at(x.first - 1).term, found);
  }
}

void node::take(effects& into) {
  auto out = core_.take();
  for (auto& job : out.persist) {
    if (job.cut_from)
      lower_to(into.truncated, *job.cut_from);
    if (!job.append.empty())
      lower_to(into.appended, job.append.front().index);
    written_.execute(job);
    jobs_.push_back(std::move(job));
  }
  if (out.apply.first != 0) {
    require(out.apply.first == apply_until_ + 1,
            "H: entries are applied in order");
    apply_until_ = out.apply.last;
  }
  for (auto& x : out.send)
    into.send.push_back({std::move(x)});
  for (const auto& x : out.fetch)
    fetches_.push_back(x);
  for (const auto& x : out.events)
    into.events.push_back(x);
  into.after = flushed_ = core_.inspect();
  require(written_.last() == flushed_.last, "H: jobs write the whole log");
}

effects node::flush() {
  effects res;
  res.before = flushed_;
  take(res);
  return res;
}

effects node::settle(bool slow) {
  auto res = flush();
  while (applying() || fetching() || (!slow && !jobs_.empty())) {
    apply();
    fetch();
    if (!slow)
      persist();
    take(res);
  }
  return res;
}

} // namespace jindou::sim
