#include "cluster/link/dial_schedule.hpp"

#include <algorithm>
#include <utility>

namespace jindou::cluster::link {

namespace {

/// The first `quick_dials` attempts to connect to a member are made at every
/// tick, which covers a normal restart. Later attempts are made every
/// `slow_dial_ticks` ticks (once a second).
constexpr std::uint32_t quick_dials = 60;
constexpr std::uint32_t slow_dial_ticks = 4;

/// The number of failed attempts that are not logged.
constexpr std::uint32_t quiet_dials = 4;

} // namespace

dial_schedule::dial_schedule(node_id self,
                             std::vector<peer::address> configured)
    : self_(self), configured_(std::move(configured)) {
  // nop
}

std::vector<peer::address>
dial_schedule::addresses_of(node_id node, const member_list_ptr& list) const {
  const auto* listed = list ? list->find(node) : nullptr;
  std::vector<peer::address> res;
  if (listed != nullptr && listed->state == member_state::lost)
    return res;
  const auto own = std::ranges::find(configured_, node, &peer::address::node);
  if (listed != nullptr && (listed->address_chosen || own == configured_.end()))
    res.push_back(listed->address);
  if (own != configured_.end() && (res.empty() || res.front() != *own))
    res.push_back(*own);
  return res;
}

bool dial_schedule::is_due(node_id node, const target& x,
                           const view& now) const {
  if (node == self_ || x.busy || x.addresses.empty())
    return false;
  if (node < self_ && (!now.list || now.list->find(node) != nullptr))
    return x.attempts < quick_dials || ticks_ % slow_dial_ticks == 0;
  return now.may_probe && !now.linked && ticks_alone_ % search_ticks == 0;
}

std::vector<peer::address> dial_schedule::tick(const view& now) {
  ++ticks_;
  ticks_alone_ = now.linked ? 0 : ticks_alone_ + 1;
  for (const auto& x : configured_)
    targets_.try_emplace(x.node);
  if (now.list)
    for (const auto& x : now.list->all)
      targets_.try_emplace(x.node());
  std::vector<peer::address> res;
  for (auto& [node, x] : targets_) {
    if (auto addresses = addresses_of(node, now.list); addresses != x.addresses)
      x = {std::move(addresses), x.busy};
    if (is_due(node, x, now)) {
      x.busy = true;
      res.push_back(x.addresses[x.attempts++ % x.addresses.size()]);
    }
  }
  std::erase_if(targets_, [](const auto& x) {
    return !x.second.busy && x.second.addresses.empty();
  });
  return res;
}

void dial_schedule::linked(node_id node) {
  targets_[node].attempts = 0;
}

void dial_schedule::ended(node_id node) {
  targets_[node].busy = false;
}

bool dial_schedule::keeps_failing(node_id node) const {
  const auto at = targets_.find(node);
  return at != targets_.end() && at->second.attempts > quiet_dials;
}

} // namespace jindou::cluster::link
