#include "storage/chat/reactions/reaction_tally.hpp"

#include "messages/basics/try.hpp"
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
  TRY(first,
      state_.rows().list(
        rows_with<emoji_total_row>(channel_).from(seq_, std::string{}), 1));
  return first.empty() ? none : first.front().seq;
}

result<bool> reaction_tally::is_tallied() const {
  TRY(next, next_tallied());
  return result<bool>{next == seq_};
}

result<void> reaction_tally::begin() {
  auto& rows = state_.rows();
  TRY(all, rows.list(rows_with<keyed::reaction_row>(channel_, seq_)));
  rows.drop<keyed::reaction_row>(channel_, seq_, true);
  for (const auto& x : all) {
    rows.drop<keyed::reaction_feed_row>(channel_, x.number);
    if (!x.removed)
      TRY(add(x.emoji, 1));
  }
  return {};
}

result<std::uint32_t> reaction_tally::users_of(const std::string& emoji) const {
  TRY(row, state_.rows().find<emoji_total_row>(channel_, seq_, emoji));
  return row.value_or(emoji_total_row{}).users;
}

result<void> reaction_tally::add(const std::string& emoji, int more) {
  TRY(before, users_of(emoji));
  auto& rows = state_.rows();
  rows.drop<emoji_rank_row>(channel_, seq_, ~before, emoji);
  if (more < 0 && before <= 1) {
    rows.drop<emoji_total_row>(channel_, seq_, emoji);
    return {};
  }
  const auto users = more > 0 ? before + 1 : before - 1;
  rows.put(emoji_total_row{channel_, seq_, emoji, users});
  rows.put(emoji_rank_row{channel_, seq_, ~users, emoji});
  return {};
}

result<void> reaction_tally::mark_own(const std::string& reader,
                                      reaction_totals& in) const {
  TRY(own,
      state_.rows().find<keyed::reaction_row>(channel_, seq_, false, reader));
  if (!own)
    return {};
  TRY(users, users_of(own->emoji));
  const auto at = std::ranges::find(in.top, own->emoji, &emoji_total::emoji);
  (at != in.top.end() ? *at : in.top.emplace_back())
    = emoji_total{own->emoji, users, true};
  return {};
}

result<reaction_totals>
reaction_tally::totals(const std::string& reader) const {
  auto& rows = state_.rows();
  TRY(numbers, reaction_state_of(state_, channel_));
  TRY(count, rows.find<keyed::reaction_count_row>(channel_, seq_));
  TRY(top, rows.list(rows_with<emoji_rank_row>(channel_, seq_),
                     reaction_totals::top_max));
  reaction_totals res{seq_, numbers.number,
                      count.value_or(keyed::reaction_count_row{}).users};
  for (auto& x : top)
    res.top.push_back({std::move(x.emoji), ~x.rank});
  if (!reader.empty())
    TRY(mark_own(reader, res));
  return res;
}

} // namespace jindou::storage
