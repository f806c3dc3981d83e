#include "actors/http/webhooks/presence/delivery_history.hpp"

#include <algorithm>
#include <iterator>

namespace jindou::actors::webhooks {

namespace {

std::string history_name_of(const channel_key& x) {
  return static_cast<char>(x.type) + x.id;
}

} // namespace

void delivery_history::add(const subscriber_change& x) {
  auto channel = history_name_of(x.channel);
  for (auto& uid : x.leaving)
    add(channel, uid, true);
  for (auto& uid : x.joining)
    add(channel, uid, false);
}

void delivery_history::add_master_change(std::string_view uid, bool had) {
  add({}, uid, had);
}

void delivery_history::mark(group_id group, record::log_index index) {
  auto& marks = marks_[group];
  if (!marks.empty() && marks.back().when == now())
    return;
  marks.push_back({index, now()});
  bytes_ += sizeof(log_mark);
  shrink();
}

void delivery_history::forget_marks(group_id group) {
  if (auto marks = marks_.extract(group))
    bytes_ -= marks.mapped().size() * sizeof(log_mark);
}

void delivery_history::advance(std::int64_t now_ms, std::int64_t age_ms_max) {
  now_ms_ = now_ms;
  while (!order_.empty() && order_.front().at_ms < now_ms - age_ms_max)
    forget_oldest();
}

std::optional<delivery_history::moment>
delivery_history::delivery_of(group_id group, record::log_index index) const {
  auto marks = marks_.find(group);
  if (marks == marks_.end())
    return std::nullopt;
  auto next
    = std::ranges::upper_bound(marks->second, index, {}, &log_mark::index);
  if (next == marks->second.begin())
    return std::nullopt;
  return std::prev(next)->when;
}

std::optional<bool> delivery_history::had_master(std::string_view uid,
                                                 moment when) const {
  if (when >= now())
    return std::nullopt;
  auto i = changes_.lower_bound(key_view{{}, uid, when});
  if (i == changes_.end() || !std::get<0>(i->first).empty()
      || std::get<1>(i->first) != uid)
    return std::nullopt;
  return i->second;
}

std::map<std::string_view, bool>
delivery_history::changed_since(const channel_key& channel, moment when) const {
  std::map<std::string_view, bool> res;
  auto name = history_name_of(channel);
  // The changes of one uid are sorted by time, and only the first is inserted.
  for (auto i = changes_.lower_bound(key_view{name, {}, 0});
       i != changes_.end() && std::get<0>(i->first) == name; ++i)
    if (std::get<2>(i->first) >= when)
      res.try_emplace(std::get<1>(i->first), i->second);
  return res;
}

std::size_t delivery_history::bytes_of(const key& x) {
  constexpr std::size_t tree_node_bytes = 48;
  return tree_node_bytes + sizeof(change_map::value_type) + sizeof(dated_change)
         + std::get<0>(x).size() + std::get<1>(x).size();
}

void delivery_history::add(std::string_view channel, std::string_view uid,
                           bool before) {
  auto i = changes_.emplace(key{channel, uid, now()}, before).first;
  order_.push_back({i, now_ms_});
  bytes_ += bytes_of(i->first);
  shrink();
}

void delivery_history::forget_oldest() {
  bytes_ -= bytes_of(order_.front().change->first);
  changes_.erase(order_.front().change);
  order_.pop_front();
  ++forgotten_;
  for (auto& [group, marks] : marks_)
    for (; !marks.empty() && marks.front().when < forgotten_; marks.pop_front())
      bytes_ -= sizeof(log_mark);
}

void delivery_history::shrink() {
  while (bytes_ > bytes_max_ && !order_.empty())
    forget_oldest();
}

} // namespace jindou::actors::webhooks
