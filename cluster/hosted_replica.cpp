#include "cluster/hosted_replica.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/little_endian.hpp"
#include "messages/catalog/command.hpp"
#include "messages/log/entries/record.hpp"

#include <algorithm>
#include <utility>

namespace jindou::cluster {

namespace {

std::vector<raft::entry> entries_of(std::vector<tail_record>& tail) {
  std::vector<raft::entry> res;
  res.reserve(tail.size());
  for (auto& x : tail)
    res.push_back(std::move(x.entry));
  return res;
}

/// Writes a new message id into the first field of the message body, unless the
/// message already has an id. Returns the timestamp in the new id, or 0 if no
/// id was assigned.
std::uint64_t stamp_id(std::span<std::byte> rec, id_generator& ids,
                       std::uint64_t now) {
  auto body = rec.subspan(record::head_bytes);
  if (body.size() < sizeof(message_id) || load_le<message_id>(body.data()) != 0)
    return 0;
  auto id = ids.next(static_cast<std::int64_t>(now));
  store_le(body.data(), id);
  return static_cast<std::uint64_t>(id_generator::milliseconds_of(id));
}

/// Returns the timestamp for a log entry (its log time): the later of
/// `log_time` and `id_time`, which is the timestamp inside the entry's new
/// message id. Ids can run ahead of the clock, and after a restart new ids
/// begin above the last log time. The log time must therefore keep up with the
/// ids.
///
/// An `id_time` more than 60 s ahead is ignored. Otherwise a clock that was
/// wrong once would make every group forget the recent messages that it needs
/// to detect retries.
std::uint64_t covering(std::uint64_t log_time, std::uint64_t id_time) {
  constexpr std::uint64_t step_ms_max = 60'000;
  return id_time > log_time + step_ms_max ? log_time
                                          : std::max(log_time, id_time);
}

/// Returns the index up to which a record trims the log, or 0.
raft::log_index trim_target_in(byte_span rec) {
  const auto x = command::decode(rec);
  const auto* trim = x ? std::get_if<command::log_trim>(&*x) : nullptr;
  return trim != nullptr ? trim->to : 0;
}

} // namespace

hosted_replica::hosted_replica(const raft::config& cfg, restored_group from)
    : core(cfg, from.state, entries_of(from.tail)),
      window(from.state.window),
      level(from.state.level),
      apply_requested_(from.state.applied) {
  for (const auto& x : from.tail)
    placed_.push_back({cfg.group, x.entry.index, x.pos, 1});
}

void hosted_replica::append(const mutable_block& block,
                            std::span<const std::uint32_t> ends,
                            id_generator& ids, std::uint64_t wall) {
  record::head h;
  h.group = group();
  h.index = core.last();
  h.term = core.term();
  h.log_time = std::max(wall, core.shared().log_time());
  stamped_.clear();
  std::size_t start = 0;
  for (auto end : ends) {
    auto rec = std::span{*block}.subspan(start, end - start);
    auto built = record::peek(rec);
    auto is_command = built.kind != record::kind::noop
                      && built.kind != record::kind::feature_level;
    h.kind = is_command ? record::kind::command : built.kind;
    h.op = built.op;
    h.flags = built.flags;
    h.proposal = built.proposal;
    // Use the current time only if the proposer has not set a time.
    h.time = built.time == 0 ? wall : built.time;
    if (h.op
        == static_cast<std::uint8_t>(command::append_message::declared.code))
      h.log_time = covering(h.log_time, stamp_id(rec, ids, wall));
    ++h.index;
    record::stamp(rec, h);
    stamped_.emplace_back(block, rec.data(), rec.size());
    start = end;
  }
  auto got = core.propose(core.term(), stamped_);
  JINDOU_ASSERT(got.why == raft::refused::no);
}

void hosted_replica::await(const propose& what) {
  auto count = static_cast<std::uint32_t>(what.ends.size());
  origins_.push_back({what.from, what.request, core.last() + 1 - count, count});
}

void hosted_replica::applied(raft::log_index index) {
  core.applied(index, trimmed_);
}

void hosted_replica::abandon(host_output& out) {
  for (const auto& who : std::exchange(origins_, {}))
    out.fail(who.from, who.request, errc::unknown);
}

void hosted_replica::placed(const placed_run& run) {
  while (!placed_.empty() && placed_.back().first_index >= run.first_index)
    placed_.pop_back();
  placed_.push_back(run);
}

position hosted_replica::position_of(raft::log_index index) {
  while (placed_.size() > 1 && placed_[1].first_index <= index)
    placed_.pop_front();
  JINDOU_ASSERT(!placed_.empty());
  const auto& run = placed_.front();
  JINDOU_ASSERT(index - run.first_index < run.count);
  return run.first + (index - run.first_index);
}

std::shared_ptr<apply_order>
hosted_replica::apply_request(raft::apply_range range) {
  auto res = std::make_shared<apply_order>();
  res->group = group();
  res->first = range.first;
  res->items.reserve(range.last - range.first + 1);
  for (auto i = range.first; i <= range.last; ++i) {
    const auto& rec = core.entry_at(i).bytes;
    res->items.push_back({rec, position_of(i)});
    const command::op op{record::peek(rec.span()).op};
    if (op == command::control_put::declared.code)
      window = window_in(rec.span()).value_or(window);
    if (op == command::log_trim::declared.code)
      trimmed_ = std::max(trimmed_, std::min(trim_target_in(rec.span()), i));
    if (core.entry_at(i).kind == raft::entry_kind::feature_level)
      level = std::max(level, level_in(rec.span()).value_or(level));
  }
  apply_requested_ = range.last;
  while (!origins_.empty() && origins_.front().first <= range.last) {
    auto& who = origins_.front();
    // All entries of a proposal are in `range`, because a single node writes
    // them to disk in one batch and commits whole batches.
    JINDOU_ASSERT(who.first >= range.first);
    JINDOU_ASSERT(who.first + who.count - 1 <= range.last);
    res->origins.push_back({std::move(who.from), who.request,
                            static_cast<std::uint32_t>(who.first - range.first),
                            who.count});
    origins_.pop_front();
  }
  return res;
}

} // namespace jindou::cluster
