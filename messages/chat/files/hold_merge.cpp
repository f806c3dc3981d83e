#include "messages/chat/files/hold_merge.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace jindou {

void held_file::add(const file_hold& x) {
  size = std::max(size, x.size);
  is_live = is_live || x.is_live();
  is_used = is_used || (x.is_live() && x.uses > 0);
  is_permanent = is_permanent || (x.is_live() && x.is_permanent);
  takes_space = takes_space || x.phase <= keyed::hold_phase::dead;
}

hold_merge::hold_merge(const std::vector<group_id>& groups,
                       const std::string& prefix) {
  groups_.reserve(groups.size());
  for (const auto id : groups)
    groups_.push_back({{id, {prefix}, prefix, page_holds}});
}

const fetch_holds* hold_merge::needed() const {
  const auto found = std::ranges::find_if(groups_, &group_pages::needs_page);
  return found == groups_.end() ? nullptr : &found->query;
}

void hold_merge::add(std::vector<file_hold> page) {
  auto& to = *std::ranges::find_if(groups_, &group_pages::needs_page);
  to.has_more = page.size() >= page_holds;
  if (to.has_more) {
    to.query.from = page.back().id;
    // All holder ids have the same size, so none lies in between.
    to.query.from.holder.id.push_back('0');
  }
  std::ranges::move(page, std::back_inserter(to.holds));
}

std::optional<held_file> hold_merge::next() {
  while (needed() == nullptr) {
    std::deque<file_hold>* first = nullptr;
    for (auto& x : groups_)
      if (!x.holds.empty()
          && (first == nullptr
              || x.holds.front().id.key < first->front().id.key))
        first = &x.holds;
    if (first == nullptr
        || (current_ && current_->key != first->front().id.key))
      return std::exchange(current_, std::nullopt);
    if (!current_)
      current_ = held_file{first->front().id.key};
    current_->add(first->front());
    first->pop_front();
  }
  return std::nullopt;
}

} // namespace jindou
