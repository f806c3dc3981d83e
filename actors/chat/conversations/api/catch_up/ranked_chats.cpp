#include "actors/chat/conversations/api/catch_up/ranked_chats.hpp"

#include "actors/http/api/request_fields.hpp"
#include "messages/basics/hash.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace jindou::actors::http {

std::optional<chat_rank> chat_rank::parse(std::string_view text) {
  const auto first = text.find('.');
  const auto last = text.rfind('.');
  if (first == last)
    return std::nullopt;
  const auto pinned = decimal_in(text.substr(0, first));
  const auto activity = decimal_in(text.substr(first + 1, last - first - 1));
  const auto channel = decimal_in(text.substr(last + 1));
  if (!pinned || !activity || !channel)
    return std::nullopt;
  return chat_rank{*pinned, *activity, *channel};
}

std::string chat_rank::text() const {
  return std::to_string(pinned) + '.' + std::to_string(activity) + '.'
         + std::to_string(channel);
}

chat_rank rank_chat(const conversation_view& of, const channel_end& end,
                    bool pinned) {
  // A message id has the milliseconds above its lowest 22 bits.
  constexpr std::uint64_t epoch_ms = message_id_epoch_ms;
  const auto changed = (std::max(of.updated, epoch_ms) - epoch_ms) << 22;
  const auto has_message = end.last_id != 0 && end.newest() > of.deleted_at;
  return {pinned ? 1U : 0U, has_message ? end.last_id : changed,
          hash_of_channel(of.channel.type, of.channel.id)};
}

bool ranked_chats::wants(const chat_rank& x) const {
  return (!after_ || x < *after_) && (!has_more() || x > kept_.back().rank);
}

void ranked_chats::add(std::vector<ranked_chat> some) {
  std::erase_if(some, [this](const auto& x) { return !wants(x.rank); });
  std::ranges::move(some, std::back_inserter(kept_));
  std::ranges::sort(kept_, std::greater{}, &ranked_chat::rank);
  kept_.resize(std::min(kept_.size(), page_size_ + 1));
}

std::vector<ranked_chat> ranked_chats::page() const {
  return {kept_.begin(), kept_.end() - (has_more() ? 1 : 0)};
}

} // namespace jindou::actors::http
