#include "messages/basics/little_endian.hpp"
#include "messages/raft/target_level.hpp"
#include "storage/start/first_rows.hpp"
#include "storage/start/member_check.hpp"
#include "storage/state/rules/apply.hpp"
#include "tests/simulation/nodes/node_store.hpp"
#include "tests/simulation/report.hpp"
#include "tests/support/memory_tables.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <utility>
#include <vector>

namespace jindou::sim::nodes {

namespace {

class memory_store final : public node_store {
public:
  memory_store(timeline& time, node_id node, const std::string& uuid)
      : time_(time), node_(node), uuid_(uuid), replicas_(time.plan.groups) {
    for (group_id g = 0; g < replicas_.size(); ++g)
      replicas_[g].first = storage::first_replica(
        g, {node, time.plan.nodes > 1, storage::replica_offset_of(uuid)});
  }

  storage::result<storage::start_report> open() override {
    storage::start_report res;
    res.boot_id = boots_;
    res.node_id = node_;
    res.cluster_id = "simulated";
    res.data_uuid = uuid_;
    res.replicas.reserve(replicas_.size());
    for (auto& x : replicas_)
      res.replicas.push_back(restore(x));
    res.members = list_;
    if (auto value = control_value(state_of(0).rows(), member_list::name);
        *value)
      if (auto x = decode_member_list(as_bytes(**value)); supersedes(x, list_))
        res.members = std::move(x);
    if (auto value = control_value(state_of(0).rows(), target_level_name);
        *value)
      res.target_level = *decode_target_level(as_bytes(**value));
    boots_ = res.boot_id = storage::next_boot(res);
    return res;
  }

  /// Simulates the end of the process, which loses the state applied after the
  /// last state checkpoint. The index of that checkpoint is picked at random.
  /// In half of the cases, the checkpoint contains all applied entries.
  void close(bool) override {
    for (auto& x : replicas_) {
      auto applied = x.tables->mark().applied;
      x.checkpoint = time_.chance.percent(50)
                       ? applied
                       : time_.chance.between(x.checkpoint, applied);
      x.incoming.clear();
    }
    transfers_.clear();
  }

  storage::result<flush_result> write(const log_batch& batch) override {
    // A full disk still accepts 10 % of the writes. A write that truncates the
    // log is the most dangerous one to reject, so it sometimes fails anyway.
    auto truncates
      = std::any_of(batch.jobs.begin(), batch.jobs.end(),
                    [](const auto& x) { return x.cut_from.has_value(); });
    if ((time_.now() < full_until && time_.chance.percent(90))
        || (truncates && time_.chance.percent(time_.plan.ambush)))
      return storage::error{storage::fault::full, 0, 0, {}};
    flush_result res;
    if (!failing || time_.chance.percent(50))
      for (const auto& job : batch.jobs)
        execute(job, res);
    if (failing)
      return storage::error{storage::fault::sync, 0, 0, {}};
    return res;
  }

  storage::state& state_for(group_id group, const apply_item& x) override {
    auto bytes = x.record.span();
    replicas_[group].tables->keep(x.pos, {bytes.begin(), bytes.end()});
    return state_of(group);
  }

  storage::state& state_of(group_id group) override {
    return *replicas_[group].tables;
  }

  storage::result<stored_entries>
  fetch(const cluster::group_fetch& x) override {
    const auto& log = replicas_[x.group].log;
    auto [to, first, last, bytes_max] = x.need;
    require(first >= 2
              && std::max(first, last) <= state_of(x.group).mark().applied,
            "H: only what is applied is fetched");
    stored_entries res{first == 2 ? 1 : log[first - 3].entry.term, {}};
    std::size_t bytes = 0;
    for (auto i = first; i <= last; ++i) {
      bytes += log[i - 2].entry.bytes.size();
      if (i > first && bytes > bytes_max)
        break;
      res.entries.push_back(log[i - 2].entry);
    }
    return res;
  }

  storage::result<void> quarantine(group_id group) override {
    replicas_[group].first.quarantine_reason = "corrupt";
    return {};
  }

  storage::result<void> checkpoint(group_id group) override {
    replicas_[group].checkpoint = state_of(group).mark().applied;
    return {};
  }

  storage::result<void> keep_boot(std::uint64_t boot) override {
    boots_ = std::max(boots_, boot);
    return {};
  }

  /// Returns a chunk of a snapshot. It consists of the log records up to a new
  /// state checkpoint, each behind its size. The cursor is a log index.
  storage::result<snapshot_chunk> read(const snapshot_read& x) override {
    auto& of = replicas_[x.group];
    if (x.cursor == 0 && !transfers_.contains(x.transfer))
      transfers_[x.transfer] = of.checkpoint
        = time_.chance.between(of.checkpoint, of.tables->mark().applied);
    auto last = transfers_[x.transfer];
    if (last < 2 || last > of.log.size() + 1)
      return storage::error{storage::fault::gone, 0, 0, {}};
    byte_vector bytes;
    auto i = std::max<log_index>(x.cursor, 2);
    for (; i <= last && bytes.size() < x.bytes; ++i) {
      auto rec = of.log[i - 2].entry.bytes.span();
      append_le(bytes, static_cast<std::uint32_t>(rec.size()));
      bytes.insert(bytes.end(), rec.begin(), rec.end());
    }
    return snapshot_chunk{last, of.log[last - 2].entry.term, i > last ? 0 : i,
                          last + 1 - i, shared_bytes{std::move(bytes)}};
  }

  void end_transfer(std::uint64_t transfer) override {
    transfers_.erase(transfer);
  }

  storage::result<void> write_chunk(const snapshot_write& x) override {
    auto& to = replicas_[x.group].incoming;
    if (x.first)
      to.clear();
    if (time_.now() < full_until)
      return storage::error{storage::fault::full, 0, 0, {}};
    for (auto left = x.bytes.span(); !left.empty();) {
      auto rec = left.subspan(4, load_le<std::uint32_t>(left.data()));
      left = left.subspan(4 + rec.size());
      auto head = record::peek(rec);
      require(head.index == to.size() + 2, "H: chunks arrive in order, once");
      to.push_back({{head.index, head.term, head.kind,
                     shared_bytes{byte_vector{rec.begin(), rec.end()}}},
                    next_++,
                    head.log_time});
    }
    return {};
  }

  storage::result<storage::replica_start>
  install(const snapshot_install& x) override {
    if (time_.now() < full_until)
      return storage::error{storage::fault::full, 0, 0, {}};
    auto& to = replicas_[x.group];
    to.first.row.replica_id = x.self;
    to.first.row.hard_state = x.hs;
    to.first.quarantine_reason.clear();
    to.log = std::exchange(to.incoming, {});
    to.checkpoint = to.log.size() + 1;
    to.tables.reset();
    keep_list(x.member_list);
    auto res = restore(to);
    if (failing)
      return storage::error{storage::fault::sync, 0, 0, {}};
    return res;
  }

  void discard(group_id group) override {
    replicas_[group].incoming.clear();
  }

private:
  struct replica {
    // The replica as it was created, but with its current term and vote.
    storage::replica_start first;
    std::vector<storage::tail_entry> log; // The Raft log, starting at index 2.
    log_index checkpoint = 1;
    std::unique_ptr<storage::memory_tables> tables;
    // The entries of a snapshot that is not installed yet.
    std::vector<storage::tail_entry> incoming;
  };

  void keep_list(const shared_bytes& bytes) {
    if (auto x = decode_member_list(bytes.span()); supersedes(x, list_))
      list_ = std::move(x);
  }

  storage::replica_start restore(replica& x) {
    if (!x.tables || x.tables->mark().applied != x.checkpoint)
      x.tables = std::make_unique<storage::memory_tables>(
        x.first.cut, window_at(node_, time_.plan));
    std::vector<slot_id> changed;
    for (auto i = x.tables->mark().applied + 1; i <= x.checkpoint; ++i) {
      apply_item item{x.log[i - 2].entry.bytes, x.log[i - 2].pos};
      auto& to = state_for(x.first.row.group, item);
      static_cast<void>(
        storage::apply(to, item.record.span(), item.pos, changed));
    }
    auto res = x.first;
    res.cut = x.tables->mark();
    while (res.cut.terms.size() > time_.plan.term_runs)
      res.cut.terms.erase(res.cut.terms.begin());
    res.tail.assign(x.log.begin()
                      + static_cast<std::ptrdiff_t>(x.checkpoint - 1),
                    x.log.end());
    return res;
  }

  void execute(const log_job& job, flush_result& res) {
    auto& to = replicas_[job.group];
    keep_list(job.member_list);
    if (job.vote)
      to.first.row.hard_state = *job.vote;
    if (job.cut_from)
      to.log.resize(std::min(to.log.size(), *job.cut_from - 2));
    if (!job.append.empty())
      res.placed.push_back({job.group, job.append.front().index, next_,
                            static_cast<std::uint32_t>(job.append.size())});
    for (const auto& x : job.append)
      to.log.push_back({x, next_++, record::peek(x.bytes.span()).log_time});
    res.finished.push_back({job.group, job.job});
  }

  timeline& time_;
  node_id node_;
  std::string uuid_;
  std::vector<replica> replicas_;
  member_list_ptr list_;
  // The last entry of each snapshot that is being sent, by transfer.
  std::map<std::uint64_t, log_index> transfers_;
  position next_ = 1;
  std::uint64_t boots_ = 0;
};

} // namespace

std::unique_ptr<node_store> make_memory_store(timeline& time, node_id node,
                                              const std::string& uuid) {
  return std::make_unique<memory_store>(time, node, uuid);
}

} // namespace jindou::sim::nodes
