#include "storage/chat/streams/finished_streams.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/history/revision.hpp"
#include "messages/chat/streams/stream_result.hpp"
#include "storage/chat/conversations/change_marks.hpp"
#include "storage/chat/history/message_rows.hpp"
#include "storage/chat/streams/stream_holders.hpp"

namespace jindou::storage {

namespace {

using keyed::finished_stream_row;
using keyed::stream_change_row;

result<void> drop_finished_streams(keyed_tables& rows,
                                   const channel_key& channel,
                                   message_seq first, message_seq last) {
  TRY(all, rows_up_to(rows, rows_with<stream_change_row>(channel).from(first),
                      last));
  for (const auto& x : all) {
    rows.drop<finished_stream_row>(channel, x.change);
    rows.drop<stream_change_row>(channel, x.seq);
  }
  return {};
}

} // namespace

result<void> note_stream_end(state& in, const record::head& head,
                             const channel_row& of, const std::string& name,
                             const command::event_put& x) {
  if (in.mark().feature_level < third_feature_level
      || x.effect == event_effect::restore)
    return {};
  TRY(all, streams_of(in.rows(), of.chan_no, name));
  const auto* shown = result_among(all);
  // `stream.finish` adds nothing to a stream that has ended before.
  if (shown == nullptr
      || x.event.key != (has_ended(shown->status) ? shown->key : finish_stream))
    return {};
  TRY(seq, message_of_streams(in.rows(), of.chan_no, name, x.owner_seq));
  if (seq == 0)
    return {};
  TRY(drop_finished_streams(in.rows(), of.key, seq, seq));
  const auto change = change_number_of(head.index, 0);
  in.rows().put(finished_stream_row{of.key, change, seq, head.time});
  in.rows().put(stream_change_row{of.key, seq, change});
  return change_marks{in, head.index}.extras(of.key);
}

result<void> drop_message_rows(table_tag<stream_change_row>,
                               const leaving_messages& x) {
  const auto& channel = x.of.row.key;
  if (x.stage != message_stage::purge)
    return drop_finished_streams(x.in.rows(), channel, x.first, x.last);
  x.in.rows().drop<finished_stream_row>(channel);
  x.in.rows().drop<stream_change_row>(channel);
  return {};
}

} // namespace jindou::storage
