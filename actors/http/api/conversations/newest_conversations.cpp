#include "actors/http/api/conversations/newest_conversations.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::http {

namespace {

bool is_newer(const listed_conversation& a, const listed_conversation& b) {
  return std::pair{a.end.last_id, a.end.last_at}
         > std::pair{b.end.last_id, b.end.last_at};
}

} // namespace

void newest_conversations::add(conversation_view of, const channel_end& end,
                               bool edited) {
  auto after = edited ? end.newest() - 1 : shown_after(by_, of, end.last_seq);
  if (end.newest() <= after || is_left_out(of, by_)
      || (by_.only_unread && end.newest() <= of.read_to))
    return;
  kept_.push_back({std::move(of), end, after});
  // Drop the oldest conversations only when the list reaches twice its limit.
  // This keeps the average cost per added conversation constant.
  if (most_ != 0 && kept_.size() >= 2 * most_)
    drop_oldest();
}

void newest_conversations::drop_oldest() {
  auto end = kept_.begin() + static_cast<std::ptrdiff_t>(most_);
  std::ranges::nth_element(kept_, end, is_newer);
  kept_.erase(end, kept_.end());
}

std::vector<listed_conversation> newest_conversations::take() {
  if (most_ != 0 && kept_.size() > most_)
    drop_oldest();
  std::ranges::sort(kept_, is_newer);
  return std::move(kept_);
}

std::size_t conversations_needed(const conversation_sync_request& by,
                                 std::size_t conversations_max) {
  return by.page == 0 ? conversations_max
                      : std::min(conversations_max, by.page * by.page_size);
}

void keep_page(std::vector<listed_conversation>& all,
               const conversation_sync_request& by,
               std::size_t conversations_max) {
  all.resize(std::min(all.size(), conversations_needed(by, conversations_max)));
  if (by.page > 1)
    all.erase(all.begin(), all.begin()
                             + static_cast<std::ptrdiff_t>(std::min(
                               all.size(), (by.page - 1) * by.page_size)));
}

} // namespace jindou::actors::http
