#include "storage/state/changed_channels.hpp"

#include <algorithm>
#include <iterator>

namespace jindou::storage {

changed_channels::change& changed_channels::group_changes::move_to_end(name x) {
  // One entry often writes several rows of a channel.
  if (!all.empty() && x == name{all.back().channel.type, all.back().channel.id})
    return all.back();
  if (const auto known = by_name.find(x); known != by_name.end()) {
    all.splice(all.end(), all, known->second);
    return all.back();
  }
  auto& res = all.emplace_back(change{{x.type, std::string{x.id}}});
  by_name.emplace(name{x.type, res.channel.id}, std::prev(all.end()));
  return res;
}

void changed_channels::group_changes::forget_oldest() {
  const auto& x = all.front();
  forgotten_index = x.index;
  forgotten_position = x.position;
  by_name.erase({x.channel.type, x.channel.id});
  all.pop_front();
}

std::uint64_t changed_channels::follow() {
  if (!is_followed_)
    is_followed_ = true;
  return last_;
}

void changed_channels::note(group_id group, std::uint64_t index,
                            std::uint8_t type, std::string_view id) {
  auto& of = groups_.at(group);
  const std::lock_guard lock{of.mx};
  if (!is_followed_) {
    of.forgotten_index = index;
    return;
  }
  auto& x = of.move_to_end({type, id});
  x.index = index;
  x.position = ++last_;
  if (of.all.size() > per_group_max_)
    of.forget_oldest();
}

void changed_channels::begin_at(group_id group, std::uint64_t index) {
  auto& of = groups_.at(group);
  const std::lock_guard lock{of.mx};
  of.by_name.clear();
  of.all.clear();
  of.forgotten_index = index;
  of.forgotten_position = ++last_;
}

// -- by log index -------------------------------------------------------------

bool changed_channels::may_have_changed(group_id group,
                                        const group_positions& after,
                                        const channel_key& channel) const {
  const auto index = position_in(after, group);
  const auto& of = groups_.at(group);
  const std::lock_guard lock{of.mx};
  if (!of.knows(index))
    return true;
  const auto found = of.by_name.find({channel.type, channel.id});
  return found != of.by_name.end() && found->second->index > index;
}

std::optional<std::vector<channel_key>>
changed_channels::since(const group_positions& after, std::size_t most) const {
  std::vector<channel_key> res;
  for (group_id group = 1; group < groups_.size(); ++group) {
    const auto index = position_in(after, group);
    const auto& of = groups_[group];
    const std::lock_guard lock{of.mx};
    if (!of.knows(index))
      return std::nullopt;
    for (auto x = of.all.rbegin(); x != of.all.rend() && x->index > index;
         ++x) {
      if (res.size() == most)
        return std::nullopt;
      res.push_back(x->channel);
    }
  }
  return res;
}

// -- by position --------------------------------------------------------------

std::optional<std::vector<std::uint64_t>>
changed_channels::positions_after(std::uint64_t position,
                                  std::uint64_t last) const {
  std::vector<std::uint64_t> res;
  for (const auto& of : groups_) {
    const std::lock_guard lock{of.mx};
    for (auto x = of.all.rbegin(); x != of.all.rend() && x->position > position;
         ++x) {
      if (res.size() == listed_max)
        return std::nullopt;
      if (x->position <= last)
        res.push_back(x->position);
    }
  }
  return res;
}

/// It first finds the end of the page, so that it copies only those channels. A
/// channel that changes meanwhile moves to a later page.
std::optional<changed_channels::page>
changed_channels::after(std::uint64_t position, std::size_t most) const {
  page res{{}, last_};
  auto all = positions_after(position, res.position);
  if (!all)
    return std::nullopt;
  res.has_more = all->size() > most;
  if (res.has_more) {
    const auto next = all->begin() + static_cast<std::ptrdiff_t>(most);
    std::ranges::nth_element(*all, next);
    res.position = *next - 1;
  }
  for (const auto& of : groups_) {
    const std::lock_guard lock{of.mx};
    if (position < of.forgotten_position)
      return std::nullopt;
    for (auto x = of.all.rbegin(); x != of.all.rend() && x->position > position;
         ++x)
      if (x->position <= res.position)
        res.channels.push_back(x->channel);
  }
  return res;
}

} // namespace jindou::storage
