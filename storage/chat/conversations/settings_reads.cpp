#include "storage/chat/conversations/settings_reads.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/conversations/inbox_mark_row.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

result<std::vector<conversation_view>>
with_inbox_marks(state& in, const std::string& uid,
                 std::vector<conversation_view> all) {
  using keyed::inbox_mark_row;
  if (all.empty() || in.mark().feature_level < sixth_feature_level)
    return all;
  auto next = all.begin();
  const auto add = [&](row_values& values) {
    const auto x = keyed::take_row<inbox_mark_row>(values);
    next = std::ranges::lower_bound(next, all.end(), x.channel, {},
                                    &conversation_view::channel);
    if (next != all.end() && next->channel == x.channel) {
      next->archived_until = x.archived_until;
      next->unread_until = x.unread_until;
    }
    return next != all.end();
  };
  const auto range = rows_with<inbox_mark_row>(uid).from(all.front().channel);
  TRY(in.rows().scan(range, add));
  return all;
}

result<std::vector<keyed::settings_row>> view_of(const fetch_settings& what,
                                                 state& of) {
  std::vector<keyed::settings_row> res;
  // Most users have none, and each conversation sync asks.
  TRY(some, of.rows().has<keyed::settings_row>(what.uid));
  for (std::size_t i = 0; some && i < what.channels.size(); ++i) {
    TRY(row, of.rows().find<keyed::settings_row>(what.uid, what.channels[i]));
    if (row)
      res.push_back(std::move(*row));
  }
  for (auto& x : res) {
    if (x.draft.empty() || of.mark().feature_level < sixth_feature_level)
      continue;
    TRY(row, of.rows().find<keyed::draft_reply_row>(x.uid, x.channel));
    x.draft_reply_seq = row.value_or(keyed::draft_reply_row{}).seq;
  }
  return res;
}

} // namespace jindou::storage
