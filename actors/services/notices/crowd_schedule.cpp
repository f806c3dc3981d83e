#include "actors/services/notices/crowd_schedule.hpp"

#include "messages/basics/little_endian.hpp"
#include "messages/limits.hpp"

#include <algorithm>

namespace jindou::actors {

namespace {

std::uint32_t watchers_in(const watcher_counts& all, const std::string& group) {
  const auto i = all.find(group);
  return i == all.end() ? 0 : i->second;
}

} // namespace

byte_vector encode_watcher_counts(const watcher_counts& x) {
  byte_vector res;
  for (const auto& [id, count] : x) {
    if (res.size() >= limits::push_bytes_max)
      break;
    append_le(res, count);
    append_le(res, static_cast<std::uint32_t>(id.size()));
    jindou::append_text(res, id);
  }
  return res;
}

std::optional<watcher_counts> decode_watcher_counts(byte_span x) {
  watcher_counts res;
  le_reader in{x};
  while (in.good() && in.left() != 0) {
    const auto count = in.number<std::uint32_t>();
    res.emplace(in.text(in.number<std::uint32_t>()), count);
  }
  return in.good() ? std::optional{std::move(res)} : std::nullopt;
}

void crowd_schedule::add(const chat_change& x) {
  using kind = chat_change::kind;
  if (x.channel.type != channel_type::group || !x.uid.empty())
    return;
  if (x.what == kind::reactions)
    add(group_changes{x.channel.id, false, x.reactions_after});
  else if (x.what == kind::pins || x.what == kind::members
           || x.what == kind::profile)
    add(group_changes{x.channel.id, x.what == kind::pins});
}

void crowd_schedule::add(group_changes x) {
  if (!groups_.contains(x.id)) {
    if (groups_.size() >= groups_max)
      return;
    due_.push_back(x.id);
  }
  auto& known = groups_[x.id];
  if (known) {
    x.pins = x.pins || known->pins;
    if (const auto earlier = known->reactions_after)
      x.reactions_after
        = std::min(*earlier, x.reactions_after.value_or(*earlier));
  }
  known = std::move(x);
}

void crowd_schedule::set_own_count(const std::string& group,
                                   std::uint32_t count) {
  if (count == 0)
    own_.erase(group);
  else
    own_[group] = count;
  shares_ = true;
  add(group_changes{group});
}

void crowd_schedule::set_counts_of(node_id node, watcher_counts all,
                                   clock::time_point now) {
  auto& known = remote_[node];
  note_differences(known.all, all);
  note_differences(all, known.all);
  known = {std::move(all), now + counts_life};
}

void crowd_schedule::note_differences(const watcher_counts& one,
                                      const watcher_counts& other) {
  for (const auto& [id, count] : one)
    if (count != watchers_in(other, id))
      add(group_changes{id});
}

std::optional<watcher_counts>
crowd_schedule::take_own_counts(clock::time_point now) {
  if (!shares_ || now < next_share_)
    return std::nullopt;
  shares_ = !own_.empty();
  next_share_ = now + interval;
  return own_;
}

std::uint64_t crowd_schedule::watchers_of(const std::string& group) const {
  std::uint64_t res = watchers_in(own_, group);
  for (const auto& [node, x] : remote_)
    res += watchers_in(x.all, group);
  return res;
}

void crowd_schedule::end_intervals(clock::time_point now) {
  for (const auto& [node, x] : remote_)
    if (x.ends <= now)
      note_differences(x.all, {});
  std::erase_if(remote_, [now](const auto& x) { return x.second.ends <= now; });
  for (; !quiet_.empty() && quiet_.front().first <= now; quiet_.pop_front()) {
    auto& id = quiet_.front().second;
    if (groups_[id])
      due_.push_back(std::move(id));
    else
      groups_.erase(id);
  }
}

std::vector<group_changes> crowd_schedule::take(clock::time_point now,
                                                std::size_t most) {
  end_intervals(now);
  std::vector<group_changes> res;
  for (; !due_.empty() && res.size() < most; due_.pop_front()) {
    if (auto changes = std::exchange(groups_[due_.front()], std::nullopt))
      res.push_back(*std::move(changes));
    quiet_.emplace_back(now + interval, std::move(due_.front()));
  }
  return res;
}

crowd_schedule::clock::time_point crowd_schedule::next_time() const {
  auto res = shares_ ? next_share_ : clock::time_point::max();
  if (!quiet_.empty())
    res = std::min(res, quiet_.front().first);
  for (const auto& [node, x] : remote_)
    res = std::min(res, x.ends);
  return res;
}

} // namespace jindou::actors
