#include "actors/chat/conversations/badge_walk.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <utility>

namespace jindou::actors {

namespace {

/// The spare ones replace chats that leave the list, or whose alerts end.
constexpr std::size_t walked_chats_kept = 2 * badge_chats_max;

} // namespace

badge_walk::badge_walk(std::string uid, badge_memory& memory)
    : memory_(&memory), query_{std::move(uid), {}, {}} {
  if (const auto found = memory.find(query_.uid); found != memory.end()) {
    known_ = found->second;
    query_.changed_after = known_.position;
    query_.channels = std::exchange(known_.channels, {});
  }
}

bool badge_walk::add(badge_page page) {
  if (query_.changed_after != 0)
    return add_changes(std::move(page));
  if (known_.pages++ == 0)
    known_.position = page.position;
  add_chats(std::move(page.chats));
  query_.after = std::move(page.next);
  return query_.after.id.empty();
}

bool badge_walk::add_changes(badge_page page) {
  // A chat that changes during the walk comes twice.
  std::erase_if(chats_, [&page](const badge_chat& x) {
    return std::ranges::count(page.chats, x.channel, &badge_chat::channel) != 0;
  });
  add_chats(std::move(page.chats));
  query_.channels.clear();
  query_.changed_after = known_.position = page.position;
  if (page.has_more_changes && ++steps_ < known_.pages)
    return false;
  const auto newer = std::ranges::count_if(chats_, [this](const badge_chat& x) {
    return x.last_id >= known_.others_up_to;
  });
  if (!page.is_too_old && !page.has_more_changes
      && (known_.others_up_to == 0
          || std::cmp_greater_equal(newer, badge_chats_max)))
    return true;
  start_again();
  return false;
}

void badge_walk::add_chats(std::vector<badge_chat> some) {
  std::ranges::move(some, std::back_inserter(chats_));
  if (chats_.size() <= walked_chats_kept)
    return;
  const auto end = chats_.begin() + walked_chats_kept;
  std::ranges::nth_element(chats_, end, std::greater{}, &badge_chat::last_id);
  known_.others_up_to = std::max(known_.others_up_to, end->last_id);
  chats_.erase(end, chats_.end());
}

void badge_walk::start_again() {
  query_.changed_after = 0;
  known_ = {};
  chats_.clear();
}

std::vector<badge_chat> badge_walk::take() {
  memory_->erase(query_.uid);
  if (known_.pages >= remembered_pages_min) {
    if (memory_->size() >= remembered_users_max)
      memory_->erase(std::ranges::min_element(
        *memory_, {}, [](const auto& x) { return x.second.position; }));
    for (const auto& x : chats_)
      known_.channels.push_back(x.channel);
    memory_->emplace(query_.uid, std::move(known_));
  }
  return std::move(chats_);
}

} // namespace jindou::actors
