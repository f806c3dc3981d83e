#include "storage/chat/history/apply_retention.hpp"

#include "messages/basics/try.hpp"
#include "messages/raft/feature_level.hpp"
#include "storage/chat/history/apply_revisions.hpp"
#include "storage/chat/history/message_rows.hpp"
#include "storage/state/formats/expired_seqs.hpp"

#include <algorithm>

namespace jindou::storage {

result<void> drop_message_rows(table_tag<expired_row>,
                               const leaving_messages& x) {
  expired_seqs expired{x.in.rows(), x.of.row};
  for (auto seq = x.first; seq <= x.last; ++seq)
    TRY(expired.mark(seq, false));
  return {};
}

void request_trim(cut_row& mark, raft::log_index to) {
  if (mark.feature_level > first_feature_level)
    mark.hidden_at = to + 1;
}

result<retention_view> retention_of(state& in, const channel_key& key) {
  auto own = control_value(in.rows(), policy_name(key));
  TRY(own);
  TRY(of_type, control_value(in.rows(), policy_name({key.type, {}})));
  retention_view res{std::nullopt, policy_in(of_type.value_or(""))};
  if (!key.id.empty())
    res.own = policy_in(own->value_or(""));
  TRY(found, in.channels().find(key.type, key.id));
  if (found != nullptr) {
    res.hidden_to = found->row.hidden_to;
    res.removed_to = found->row.removed_to;
  }
  return res;
}

result<void> retention_rules::on(const command::messages_hide& x) {
  TRY(now, retention_of(state_, x.channel));
  if (x.to != 0 && x.policy != policy_value(now.policy()))
    return refuse(errc::not_allowed);
  TRY(found, state_.channels().find(x.channel.type, x.channel.id));
  if (found == nullptr)
    return {};
  auto& row = found->row;
  auto last = static_cast<std::uint32_t>(found->head.last_seq);
  auto to = std::max(row.hidden_to, x.to == 0 ? last : std::min(x.to, last));
  const auto stage = x.to == 0 ? message_stage::purge : message_stage::hiding;
  TRY(drop_rows_of({state_, head_, *found, stage, 1, to}));
  res_.chan_no = row.chan_no;
  res_.seq = to;
  res_.changed = to - row.hidden_to;
  row.hidden_to = to;
  state_.channels().touch(*found);
  state_.mark().hidden_at = head_.index;
  return res_.changed != 0 ? marks_.extras(row.key) : result<void>{};
}

result<void> retention_rules::on(const command::messages_remove& x) {
  TRY(found, state_.channels().find(x.chan_no));
  if (found == nullptr || x.to <= found->row.removed_to)
    return {};
  auto& row = found->row;
  if (x.to > row.hidden_to || x.to - row.removed_to > removed_rows_max)
    return refuse(errc::invalid_argument);
  TRY(drop_rows_of({state_, head_, *found, message_stage::removal,
                    row.removed_to + 1, x.to, x.streamed}));
  TRY(state_.removal().drop_messages(*found, x.to));
  res_.changed = x.to - row.removed_to;
  row.removed_to = x.to;
  state_.channels().touch(*found);
  return {};
}

/// Marks a message as expired. It uses only the data in the command, because
/// the message's row may be corrupt on this node.
result<void> retention_rules::on(const command::message_expire& x) {
  TRY(found, state_.channels().find(x.chan_no));
  if (found == nullptr || x.seq <= found->row.hidden_to)
    return {};
  if (x.seq > found->head.last_seq || x.index > state_.mark().keep_from)
    return refuse(errc::invalid_argument);
  TRY(at, state_.channels().locate(*found, x.seq));
  TRY(revised, state_.rows().find<revision_row>(x.chan_no, x.seq));
  if (revised && revised->deleted)
    return {};
  expired_seqs expired{state_.rows(), found->row};
  TRY(expired.mark(x.seq, true));
  state_.channels().touch(*found);
  state_.removal().drop_row(at);
  TRY(drop_rows_of({state_, head_, *found, message_stage::expiry, x.seq, x.seq,
                    std::span(&x.client_msg_no, 1), x.message_id}));
  TRY(marks_.extras(found->row.key));
  res_.chan_no = x.chan_no;
  res_.changed = 1;
  // Duplicates and stream events of this message lie before this entry.
  request_trim(state_.mark(), head_.index - 1);
  return {};
}

result<void> retention_rules::on(const command::log_trim& x) {
  auto& mark = state_.mark();
  if (x.to <= mark.keep_from)
    return {};
  if (x.to >= mark.applied || x.to - mark.keep_from > trimmed_entries_max)
    return refuse(errc::invalid_argument);
  TRY(state_.removal().drop_entries(x.to));
  TRY(release_revised_rows(state_, x.to));
  mark.keep_from = x.to;
  mark.apply_schema = state_by_copy;
  return {};
}

} // namespace jindou::storage
