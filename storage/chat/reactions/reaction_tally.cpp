#include "storage/chat/reactions/reaction_tally.hpp"

#include "storage/chat/reactions/reaction_reads.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

using keyed::emoji_rank_row;
using keyed::emoji_total_row;

bool reaction_tally::is_possible() const {
  return state_.mark().feature_level >= emoji_total_row::declared.level;
}

result<message_seq> reaction_tally::next_tallied() const {
  constexpr auto none = ~message_seq{0};
  if (!is_possible())
    return none;
  const auto first = state_.rows().list(
    rows_with<emoji_total_row>(channel_).from(seq_, std::string{}), 1);
  if (!first)
    return first.error();
  return first->empty() ? none : first->front().seq;
}

result<bool> reaction_tally::is_tallied() const {
  const auto next = next_tallied();
  return next ? result<bool>{*next == seq_} : next.error();
}

result<void> reaction_tally::begin() {
  auto& rows = state_.rows();
  const auto all = rows.list(rows_with<keyed::reaction_row>(channel_, seq_));
  if (!all)
    return all.error();
  rows.drop<keyed::reaction_row>(channel_, seq_, true);
  for (const auto& x : *all) {
    rows.drop<keyed::reaction_feed_row>(channel_, x.number);
    if (auto done = x.removed ? result<void>{} : add(x.emoji, 1); !done)
      return done;
  }
  return {};
}

result<std::uint32_t> reaction_tally::users_of(const std::string& emoji) const {
  const auto row = state_.rows().find<emoji_total_row>(channel_, seq_, emoji);
  if (!row)
    return row.error();
  return row->value_or(emoji_total_row{}).users;
}

result<void> reaction_tally::add(const std::string& emoji, int more) {
  const auto before = users_of(emoji);
  if (!before)
    return before.error();
  auto& rows = state_.rows();
  rows.drop<emoji_rank_row>(channel_, seq_, ~*before, emoji);
  if (more < 0 && *before <= 1) {
    rows.drop<emoji_total_row>(channel_, seq_, emoji);
    return {};
  }
  const auto users = more > 0 ? *before + 1 : *before - 1;
  rows.put(emoji_total_row{channel_, seq_, emoji, users});
  rows.put(emoji_rank_row{channel_, seq_, ~users, emoji});
  return {};
}

result<void> reaction_tally::mark_own(const std::string& reader,
                                      reaction_totals& in) const {
  const auto found
    = state_.rows().find<keyed::reaction_row>(channel_, seq_, false, reader);
  if (!found)
    return found.error();
  const auto& own = *found;
  if (!own)
    return {};
  const auto users = users_of(own->emoji);
  if (!users)
    return users.error();
  const auto at = std::ranges::find(in.top, own->emoji, &emoji_total::emoji);
  (at != in.top.end() ? *at : in.top.emplace_back())
    = emoji_total{own->emoji, *users, true};
  return {};
}

result<reaction_totals>
reaction_tally::totals(const std::string& reader) const {
  auto& rows = state_.rows();
  const auto numbers = reaction_state_of(state_, channel_);
  if (!numbers)
    return numbers.error();
  const auto count = rows.find<keyed::reaction_count_row>(channel_, seq_);
  if (!count)
    return count.error();
  auto top = rows.list(rows_with<emoji_rank_row>(channel_, seq_),
                       reaction_totals::top_max);
  if (!top)
    return top.error();
  reaction_totals res{seq_, numbers->number,
                      count->value_or(keyed::reaction_count_row{}).users};
  for (auto& x : *top)
    res.top.push_back({std::move(x.emoji), ~x.rank});
  if (auto done = reader.empty() ? result<void>{} : mark_own(reader, res);
      !done)
    return done.error();
  return res;
}

} // namespace jindou::storage
