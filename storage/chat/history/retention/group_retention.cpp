#include "storage/chat/history/retention/group_retention.hpp"

#include "messages/basics/try.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

/// The log rows that one trim toward the deletion mark releases. Each trim is a
/// Raft round trip, so smaller ones could not reach `retention.delete-rate`.
constexpr std::size_t deleted_entries_per_trim = 512;

/// The `log_trim` commands of one proposal. The applier reads 64 position
/// blocks for each, which takes about 0.1 ms.
constexpr std::size_t trims_per_step = 8;

} // namespace

/// Returns the log index that all awaited members have applied. Nothing may be
/// removed while a member is behind the trimmed part of the log, because it
/// needs a snapshot, and then all entries after that snapshot.
raft::log_index group_retention::check_members(stored_history& in,
                                               const retention_terms& by) {
  auto trimmed = in.checkpoint().keep_from;
  deleting_ = in.deletion_mark() > trimmed;
  auto res = std::max(by.held_by_all, deleting_ ? by.held_by_present : 0);
  away_ = res == 0 || res < trimmed;
  return res;
}

result<void> group_retention::look(stored_history& in,
                                   const retention_terms& by, bool policies) {
  if (!in.open(group_))
    return in.outcome();
  const auto& checkpoint = in.checkpoint();
  const auto expire_from = by.expire ? 1 : in.first_lifetime();
  const auto expires = expire_from != 0;
  if (policies
      && (expires || by.by_default != retention_policy{} || in.has_policies()))
    policies_.begin();
  if (expires)
    expiry_.begin(expire_from);
  else
    expiry_ = {};
  trimmed_ = std::max(trimmed_, checkpoint.keep_from);
  auto wanted
    = std::max({checkpoint.trim_goal(), in.deletion_mark(), expiry_.wanted()});
  auto held_to = check_members(in, by);
  needs_time_
    = by.now == 0
      && (expires || by.by_default.age_s_max != 0 || in.has_policies());
  held_ = removal_.awaits_webhook() || expiry_.awaits_webhook(in)
          || (away_ && (wanted > trimmed_ || removal_.busy()));
  if (!away_) {
    // Keep the last entry that all members have, because a member that catches
    // up needs its term. If that entry must be removed too, a later `log_trim`
    // command can do so, because each such command adds a newer entry.
    trim_to_ = std::min(held_to, checkpoint.applied) - 1;
    trims_ = wanted > trimmed_;
    removal_.begin(in, trimmed_);
  }
  return in.outcome();
}

bool group_retention::busy() const {
  return policies_.busy() || expiry_.busy()
         || (!away_ && (trims_ || removal_.busy()));
}

result<retention_step> group_retention::step(stored_history& in,
                                             const retention_terms& by) {
  retention_step res;
  res.work_max = by.step_rows;
  if (!in.open(group_))
    *this = group_retention{group_};
  in.let_all_expire(by.expire);
  auto held_to = check_members(in, by);
  // A member that `look` has ignored may have returned since then.
  if (!away_)
    trim_to_ = std::min(trim_to_, held_to - 1);
  // The four retention tasks take turns, because each of them can take hours.
  turn_ = deletes() ? 1 : (turn_ + 1) % 4;
  if (turn_ == 0 && policies_.busy())
    policies_.go_on(in, by, res);
  else if (turn_ == 1 && trims_ && !away_)
    trim(in, res);
  else if (turn_ == 2 && removal_.busy() && !away_)
    removal_.go_on(in, res);
  else if (turn_ == 3 && expiry_.busy())
    expiry_.go_on(in, by.now, away_ ? 0 : trimmed_, res);
  TRY(in.outcome());
  return res;
}

void group_retention::trim(stored_history& in, retention_step& out) {
  constexpr auto capacity = position_block::capacity;
  if (deleting_)
    out.work_max = deleted_entries_per_trim;
  do {
    const auto end = std::min(trim_to_, trimmed_ + trimmed_entries_max);
    while (trimmed_ < end && !out.full()) {
      auto block = in.log_block(trimmed_ / capacity);
      for (auto i = static_cast<unsigned>(trimmed_ % capacity);
           i < capacity && trimmed_ < end && !out.full(); ++i, ++trimmed_)
        out.rows
          += static_cast<std::size_t>(i >= block.size() || block.hint(i) == 0);
      ++out.reads;
    }
    out.commands.emplace_back(command::log_trim{trimmed_});
  } while (trimmed_ < trim_to_ && !out.full()
           && out.commands.size() < trims_per_step);
  trims_ = trimmed_ < trim_to_;
}

void group_retention::failed() {
  policies_ = {};
  removal_ = {};
  trimmed_ = 0;
  trims_ = false;
}

} // namespace jindou::storage
