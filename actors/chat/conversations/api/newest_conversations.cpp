#include "actors/chat/conversations/api/newest_conversations.hpp"

#include "actors/chat/conversations/unread.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace jindou::actors::http {

namespace {

/// Candidates that wait for their check. With more of them, fewer need it.
constexpr std::size_t candidates_max = 4'096;

/// Candidates that are checked at once. Each may need a read of a message.
constexpr std::size_t candidate_wave_max = 256;

bool is_newer(const listed_conversation& a, const listed_conversation& b) {
  return std::pair{a.end.last_id, a.end.last_at}
         > std::pair{b.end.last_id, b.end.last_at};
}

} // namespace

void newest_conversations::add(conversation_view of, const channel_end& end,
                               bool edited) {
  auto after = edited ? end.newest() - 1 : shown_after(by_, of, end.last_seq);
  const auto most = reading_of(of, end);
  const auto has_news
    = end.newest() > after && (!by_.only_unread || most.unread != 0);
  const auto marked = by_.with_counts && most.is_marked && most.is_listed;
  if ((has_news || marked) && !is_left_out(of, by_))
    candidates_.push_back({std::move(of), end, after});
}

bool newest_conversations::is_full() const {
  return candidates_.size() >= candidates_max;
}

std::vector<listed_conversation> newest_conversations::take_candidates() {
  if (most_ != 0 && kept_.size() >= most_) {
    drop_oldest();
    const auto& oldest = *std::ranges::max_element(kept_, is_newer);
    std::erase_if(candidates_, [&](auto& x) { return !is_newer(x, oldest); });
  }
  // Each wave is larger than the last, because many candidates may fail.
  auto wanted = most_ == 0 ? candidate_wave_max : std::max(most_, 2 * wave_);
  wave_ = std::min({wanted, candidate_wave_max, candidates_.size()});
  auto first = candidates_.end() - static_cast<std::ptrdiff_t>(wave_);
  std::ranges::nth_element(candidates_, first,
                           [](auto& a, auto& b) { return is_newer(b, a); });
  std::vector<listed_conversation> res{
    std::make_move_iterator(first), std::make_move_iterator(candidates_.end())};
  candidates_.erase(first, candidates_.end());
  return res;
}

void newest_conversations::accept(std::vector<listed_conversation> checked) {
  std::ranges::move(checked, std::back_inserter(kept_));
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
