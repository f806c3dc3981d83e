#include "storage/state/rules/history/finished_streams.hpp"

#include "messages/log/state/revision.hpp"
#include "messages/log/state/stream_result.hpp"
#include "storage/state/formats/stream_holders.hpp"
#include "storage/state/rules/change_marks.hpp"

namespace jindou::storage {

namespace {

using keyed::finished_stream_row;
using keyed::stream_change_row;

bool numbers_streams(const state& in) {
  return in.mark().feature_level >= third_feature_level;
}

} // namespace

result<void> note_stream_end(state& in, const record::head& head,
                             const channel_row& of, const std::string& name,
                             const command::event_put& x) {
  if (!numbers_streams(in) || x.effect == event_effect::restore)
    return {};
  const auto all = streams_of(in.rows(), of.chan_no, name);
  if (!all)
    return all.error();
  const auto* shown = result_among(*all);
  // `stream.finish` adds nothing to a stream that has ended before.
  if (shown == nullptr
      || x.event.key != (has_ended(shown->status) ? shown->key : finish_stream))
    return {};
  const auto seq = message_of_streams(in.rows(), of.chan_no, name, x.owner_seq);
  if (!seq || *seq == 0)
    return seq ? result<void>{} : seq.error();
  if (auto done = drop_finished_streams(in, of.key, *seq, *seq); !done)
    return done;
  const auto change = change_number_of(head.index, 0);
  in.rows().put(finished_stream_row{of.key, change, *seq, head.time});
  in.rows().put(stream_change_row{of.key, *seq, change});
  return change_marks{in, head.index}.extras(of.key);
}

result<void> drop_finished_streams(state& in, const channel_key& channel,
                                   message_seq first, message_seq last) {
  if (!numbers_streams(in))
    return {};
  std::vector<stream_change_row> found;
  auto add = [&](row_values& values) {
    const auto x = keyed::take_row<stream_change_row>(values);
    if (x.seq <= last)
      found.push_back(x);
    return x.seq < last;
  };
  const auto range = rows_with<stream_change_row>(channel).from(first);
  if (auto done = in.rows().scan(range, add); !done)
    return done;
  for (const auto& x : found) {
    in.rows().drop<finished_stream_row>(channel, x.change);
    in.rows().drop<stream_change_row>(channel, x.seq);
  }
  return {};
}

void drop_finished_streams(state& in, const channel_key& channel) {
  if (!numbers_streams(in))
    return;
  in.rows().drop<finished_stream_row>(channel);
  in.rows().drop<stream_change_row>(channel);
}

} // namespace jindou::storage
