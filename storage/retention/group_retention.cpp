#include "storage/retention/group_retention.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

/// True if nothing may be removed now. A member that is behind the trimmed part
/// of the log needs a snapshot, and then all entries after that snapshot.
bool waits_for_member(const stored_history& in, const retention_terms& by) {
  return by.held_by_all == 0 || by.held_by_all < in.checkpoint().keep_from;
}

} // namespace

result<void> group_retention::look(stored_history& in,
                                   const retention_terms& by, bool policies) {
  if (!in.open(group_))
    return in.outcome();
  const auto& checkpoint = in.checkpoint();
  if (policies
      && (by.expire || by.by_default != retention_policy{}
          || in.has_policies()))
    policies_.begin();
  if (by.expire)
    expiry_.begin();
  else
    expiry_ = {};
  trimmed_ = std::max(trimmed_, checkpoint.keep_from);
  auto wanted = std::max(checkpoint.trim_goal(), expiry_.wanted());
  away_ = waits_for_member(in, by);
  held_ = removal_.awaits_webhook() || expiry_.wanted() > in.reported()
          || (away_ && (wanted > trimmed_ || removal_.busy()));
  if (!away_) {
    // Keep the last entry that all members have, because a member that catches
    // up needs its term. If that entry must be removed too, a later `log_trim`
    // command can do so, because each such command adds a newer entry.
    trim_to_ = std::min(by.held_by_all, checkpoint.applied) - 1;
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
  if (!in.open(group_))
    *this = group_retention{group_};
  away_ = waits_for_member(in, by);
  // A member that `look` has ignored may have returned since then.
  if (!away_)
    trim_to_ = std::min(trim_to_, by.held_by_all - 1);
  // The four retention tasks take turns, because each of them can take hours.
  turn_ = (turn_ + 1) % 4;
  if (turn_ == 0 && policies_.busy())
    policies_.go_on(in, by, res);
  else if (turn_ == 1 && trims_ && !away_)
    trim(in, res);
  else if (turn_ == 2 && removal_.busy() && !away_)
    removal_.go_on(in, res);
  else if (turn_ == 3 && expiry_.busy())
    expiry_.go_on(in, by.now,
                  away_ || !by.expire ? 0 : std::min(trimmed_, in.reported()),
                  res);
  if (!in.outcome())
    return in.outcome().error();
  return res;
}

void group_retention::trim(stored_history& in, retention_step& out) {
  constexpr auto capacity = position_block::capacity;
  auto end = std::min(trim_to_, trimmed_ + trimmed_entries_max);
  while (trimmed_ < end && !out.full()) {
    auto block = in.log_block(trimmed_ / capacity);
    for (auto i = static_cast<unsigned>(trimmed_ % capacity);
         i < capacity && trimmed_ < end && !out.full(); ++i, ++trimmed_)
      out.rows += i >= block.size() || block.hint(i) == 0 ? 1U : 0U;
    ++out.reads;
  }
  out.commands.emplace_back(command::log_trim{trimmed_});
  trims_ = trimmed_ < trim_to_;
}

void group_retention::failed() {
  policies_ = {};
  removal_ = {};
  trimmed_ = 0;
  trims_ = false;
}

} // namespace jindou::storage
