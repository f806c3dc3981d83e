#include "storage/chat/conversations/apply_mentions.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/conversations/mention_tables.hpp"
#include "messages/chat/conversations/mentions.hpp"
#include "storage/chat/history/message_rows.hpp"
#include "storage/chat/marks/mark_reads.hpp"
#include "storage/chat/reactions/reaction_reads.hpp"

#include <string>

namespace jindou::storage {

namespace {

result<void> raise_last_mention(state& in, const channel_key& channel,
                                message_seq seq) {
  TRY(row, reaction_state_of(in, channel));
  if (seq > row.last_mention) {
    row.last_mention = seq;
    in.rows().put(row);
  }
  return {};
}

result<void> drop_mentions(keyed_tables& rows, const channel_key& channel,
                           message_seq first, message_seq last) {
  using keyed::mention_row;
  using keyed::mentioned_user_row;
  TRY(all,
      rows_up_to(
        rows, rows_with<mentioned_user_row>(channel).from(first, std::string{}),
        last));
  for (const auto& x : all) {
    rows.drop<mention_row>(channel, x.uid, mention_row::rank_of(x.seq));
    rows.drop<mentioned_user_row>(channel, x.seq, x.uid);
  }
  return {};
}

} // namespace

result<void> add_mentions(state& in, channel& of, message_seq seq,
                          const command::append_message& x) {
  using keyed::mention_row;
  const auto& key = of.row.key;
  auto has_rows = false;
  for (const auto name : split_mentions(x.mentions)) {
    const std::string uid{name};
    TRY(counts, uid.empty() ? true : is_reader(in, key, &of, uid));
    if (!counts)
      continue;
    in.rows().put(
      mention_row{key, uid, mention_row::rank_of(seq), seq, x.message_id});
    in.rows().put(keyed::mentioned_user_row{key, seq, uid});
    has_rows = true;
  }
  return has_rows ? raise_last_mention(in, key, seq) : result<void>{};
}

result<void> replace_mentions(state& in, channel& of, message_seq seq,
                              const command::append_message& x) {
  TRY(drop_mentions(in.rows(), of.row.key, seq, seq));
  return add_mentions(in, of, seq, x);
}

/// A channel without a `reaction_state_row` has no mentions.
result<void> drop_message_rows(table_tag<keyed::mentioned_user_row>,
                               const leaving_messages& x) {
  auto& rows = x.in.rows();
  const auto& channel = x.of.row.key;
  TRY(now, rows.find<keyed::reaction_state_row>(channel));
  if (!now)
    return {};
  if (x.stage != message_stage::purge)
    return now->last_mention >= x.first
             ? drop_mentions(rows, channel, x.first, x.last)
             : result<void>{};
  rows.drop<keyed::mention_row>(channel);
  rows.drop<keyed::mentioned_user_row>(channel);
  return {};
}

} // namespace jindou::storage
