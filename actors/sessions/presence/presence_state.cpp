#include "actors/sessions/presence/presence_state.hpp"

#include "actors/sessions/presence/kick_rules.hpp"
#include "messages/basics/mutant.hpp"

#include <algorithm>
#include <string_view>
#include <utility>
#include <variant>

namespace jindou::actors {

namespace {

/// The resolution of the logical timestamps (stamps) that order logins. With
/// this value, they stay close to the wall clock at up to one million logins
/// per second.
constexpr std::uint64_t stamps_per_ms = 1'000;

/// The highest logical timestamp that is accepted from the clock or from a
/// peer. The limit keeps a wrong value from making later timestamps overflow.
constexpr std::uint64_t stamp_max = UINT64_MAX / 2;

std::vector<const presence_row*>
rows_of_user(const by_session<presence_row>& all, std::string_view uid) {
  std::vector<const presence_row*> res;
  for (auto i = all.lower_bound(session_key_view{uid, 0});
       i != all.end() && i->first.first == uid; ++i)
    res.push_back(&i->second);
  return res;
}

} // namespace

std::uint64_t presence_state::log_in(presence_row x, std::int64_t wall_ms) {
  x.stamp = next_stamp(wall_ms);
  own_[{x.uid, x.device.connection}] = x;
  return queue_for_peers(std::move(x));
}

void presence_state::log_out(const presence_gone& x) {
  if (own_.erase({x.uid, x.connection}) > 0)
    queue_for_peers(x);
}

std::uint64_t presence_state::kick(kick_request x, std::int64_t wall_ms) {
  return queue_for_peers(presence_kick{std::move(x), next_stamp(wall_ms)});
}

void presence_state::link_up(node_id node, std::uint64_t boot) {
  feeds_.insert_or_assign(node, presence_feed{changes_});
  others_.link_up(node, boot);
}

void presence_state::link_down(node_id node, std::int64_t now_ms) {
  feeds_.erase(node);
  others_.link_down(node, now_ms);
}

std::optional<presence_update> presence_state::take(node_id to) {
  auto feed = feeds_.find(to);
  auto res = feed == feeds_.end() ? std::nullopt : feed->second.take(own_);
  if (res)
    res->stamp = stamp_;
  return res;
}

presence_state::outcome presence_state::apply_update(node_id from,
                                                     const presence_update& x) {
  outcome res;
  stamp_ = std::max(stamp_, std::min(x.stamp, stamp_max));
  if (x.begins_list)
    others_.begin_list(from);
  for (auto& change : x.changes)
    std::visit([&](auto& one) { this->carry_out(from, one, res); }, change);
  if (x.ends_list)
    others_.end_list(from);
  return res;
}

void presence_state::confirm(node_id by) {
  if (auto feed = feeds_.find(by); feed != feeds_.end())
    feed->second.confirm();
}

std::uint64_t presence_state::confirmed() const {
  auto res = changes_;
  for (auto& [node, feed] : feeds_)
    res = std::min(res, feed.confirmed());
  return res;
}

std::uint64_t presence_state::next_stamp(std::int64_t wall_ms) {
  auto ms = static_cast<std::uint64_t>(std::max<std::int64_t>(wall_ms, 0));
  auto by_clock = std::min(ms, stamp_max / stamps_per_ms) * stamps_per_ms;
  JINDOU_MUTANT_POINT("stamp-by-clock", return by_clock);
  return stamp_ = std::max(stamp_ + 1, by_clock);
}

std::uint64_t presence_state::queue_for_peers(const presence_change& x) {
  for (auto& [node, feed] : feeds_)
    feed.push(x);
  return ++changes_;
}

void presence_state::carry_out(node_id from, const presence_row& x,
                               outcome& out) {
  if (x.device.node() != from || !others_.add(x.uid, x.device, x.device_id)) {
    ++out.dropped;
    return;
  }
  for (auto* old : rows_of_user(own_, x.uid)) {
    auto is_older = std::tie(old->stamp, old->device.connection)
                    < std::tie(x.stamp, x.device.connection);
    auto fate
      = device_policy::of(x.device.level, x.device.flag == old->device.flag,
                          x.device_hash == old->device_hash);
    if (is_older && fate != device_policy::fate::keep)
      out.kicks.push_back(kick_for_login(x.uid, old->device.connection, fate));
  }
}

void presence_state::carry_out(node_id from, const presence_gone& x,
                               outcome& out) {
  if (online_device{x.connection}.node() == from)
    others_.remove(x.uid, x.connection);
  else
    ++out.dropped;
}

void presence_state::carry_out(node_id, const presence_kick& x,
                               outcome& out) const {
  for (auto* row : rows_of_user(own_, x.request.uid))
    if (x.request.names(row->device)
        && (x.request.connection != 0 || row->stamp <= x.stamp))
      out.kicks.emplace_back(x.request).connection = row->device.connection;
}

} // namespace jindou::actors
