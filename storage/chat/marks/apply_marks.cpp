#include "storage/chat/marks/apply_marks.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/marks/receipt_tables.hpp"
#include "messages/raft/feature_level.hpp"
#include "storage/chat/history/apply_retention.hpp"
#include "storage/chat/marks/mark_reads.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

result<void> mark_rules::on(const command::marks_put& x) {
  for (const auto& one : x.receipts)
    TRY(raise(one));
  for (const auto& one : x.conversations)
    TRY(raise(one));
  trim_if_due();
  return {};
}

void mark_rules::trim_if_due() {
  auto& mark = state_.mark();
  const auto is_time = mark.feature_level < fifth_feature_level
                       || head_.log_time % trim_period_ms < trim_window_ms;
  if (head_.index
      >= mark.hidden_at + (is_time ? entries_per_trim : entries_per_trim_max))
    request_trim(mark, head_.index);
}

result<void> mark_rules::raise(const command::receipt_mark& x) {
  TRY(found, x.chan_no != 0 && x.chan_no < state_.mark().next_chan
               ? state_.channels().find(x.chan_no)
               : nullptr);
  if (found == nullptr)
    return {};
  const auto& key = found->row.key;
  TRY(readable, takes_part(state_, key, found, x.uid));
  if (!readable)
    return {};
  TRY(old, receipt_of(state_, key, x.uid));
  const auto last = last_markable(*found);
  auto now = old;
  now.read_seq
    = std::max(old.read_seq, std::min<message_seq>(x.read_seq, last));
  now.delivered_seq = std::max({old.delivered_seq, now.read_seq,
                                std::min<message_seq>(x.delivered_seq, last)});
  if (now == old)
    return {};
  state_.rows().put(
    keyed::receipt_row{key, x.uid, now.read_seq, now.delivered_seq});
  ++res_.changed;
  marks_.receipt(key, {std::move(now), old.read_seq, old.delivered_seq});
  return {};
}

result<void> mark_rules::raise(const command::conversation_mark& x) {
  if (x.uid.empty() || x.channel.id.empty())
    return {};
  TRY(row, state_.rows().find<conversation_row>(x.uid, x.channel));
  if (!row && x.opens)
    row = {.uid = x.uid, .channel = x.channel, .created = head_.time};
  if (!row || x.read_seq <= row->read_to)
    return {};
  row->read_to = x.read_seq;
  row->updated = head_.time;
  state_.rows().put(*row);
  ++res_.changed;
  return marks_.read(*row);
}

} // namespace jindou::storage
