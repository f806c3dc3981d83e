#include "storage/state/rules/finished_streams.hpp"

#include "storage/state/rules/change_marks.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

using keyed::finished_stream_row;
using keyed::stream_note_row;

bool keeps_stream_notes(const state& in) {
  return in.mark().feature_level >= third_feature_level;
}

bool is_private_event(const stream_state& x) {
  return x.visibility == "private" || x.visibility == "restricted";
}

/// A stream stores only the visibility of its last event that is no delta. So
/// this notes separately whether private content has entered it.
result<void> note_private_content(state& in, const channel_key& channel,
                                  const command::event_put& x) {
  if (x.event.content_bytes() == 0)
    return {};
  if (is_private_event(x.event)) {
    in.rows().put(stream_note_row{channel, x.client_msg_no, x.event.key});
    return {};
  }
  if (x.effect == event_effect::append)
    return {};
  auto noted
    = in.rows().has<stream_note_row>(channel, x.client_msg_no, x.event.key);
  if (!noted)
    return noted.error();
  if (*noted)
    in.rows().drop<stream_note_row>(channel, x.client_msg_no, x.event.key);
  return {};
}

result<void> drop_finished_row(state& in, const channel_key& channel,
                               const std::string& client_msg_no) {
  auto note
    = in.rows().find<stream_note_row>(channel, client_msg_no, std::string{});
  if (!note)
    return note.error();
  if (const auto& x = *note)
    in.rows().drop<finished_stream_row>(channel, x->change);
  return {};
}

/// Returns the stream that is the result of a message, if it has finished.
result<std::optional<stream_state>>
result_stream_of(state& in, const channel_row& of,
                 const std::string& client_msg_no) {
  auto all = streams_of(in.rows(), of.chan_no, client_msg_no);
  if (!all)
    return all.error();
  auto notes
    = in.rows().list(rows_with<stream_note_row>(of.key, client_msg_no));
  if (!notes)
    return notes.error();
  const auto has_main
    = std::ranges::count(*all, main_stream, &stream_state::key) > 0;
  std::erase_if(*all, [&notes](const stream_state& x) {
    return is_private_event(x)
           || std::ranges::count(*notes, x.key, &stream_note_row::event_key)
                > 0;
  });
  const auto shown = std::ranges::find_if(*all, [&](const stream_state& x) {
    return has_main ? x.key == main_stream : x.key != finish_stream;
  });
  const auto finished
    = std::ranges::count(*all, finish_stream, &stream_state::key) > 0;
  if (shown == all->end() || !(finished || has_ended(shown->status)))
    return std::optional<stream_state>{};
  return std::optional{std::move(*shown)};
}

} // namespace

result<std::optional<finished_stream>>
finished_stream_of(state& in, const channel_row& of,
                   const std::string& client_msg_no) {
  auto shown = result_stream_of(in, of, client_msg_no);
  if (!shown)
    return shown.error();
  std::optional<finished_stream> res;
  if (const auto& x = *shown)
    res = {x->text.empty() ? x->snapshot : std::string{as_text(x->text)},
           x->end_reason};
  return res;
}

result<void> note_stream_event(state& in, const record::head& head,
                               const channel_row& of,
                               const command::event_put& x,
                               stream_status status) {
  if (!keeps_stream_notes(in))
    return {};
  if (auto done = note_private_content(in, of.key, x); !done)
    return done;
  if (!has_ended(status) || x.owner_seq == 0)
    return {};
  auto found = result_stream_of(in, of, x.client_msg_no);
  if (!found)
    return found.error();
  const auto& shown = *found;
  // `stream.finish` adds nothing to a stream that has ended before.
  if (!shown
      || x.event.key != (has_ended(shown->status) ? shown->key : finish_stream))
    return {};
  if (auto done = drop_finished_row(in, of.key, x.client_msg_no); !done)
    return done;
  const auto change = change_number_of(head.index, 0);
  in.rows().put(finished_stream_row{of.key, change, x.owner_seq, head.time});
  in.rows().put(stream_note_row{of.key, x.client_msg_no, {}, change});
  return change_marks{in, head.index}.extras(of.key);
}

result<void> drop_stream_notes(state& in, const channel_key& channel,
                               const std::string& client_msg_no) {
  if (!keeps_stream_notes(in))
    return {};
  if (auto done = drop_finished_row(in, channel, client_msg_no); !done)
    return done;
  in.rows().drop<stream_note_row>(channel, client_msg_no);
  return {};
}

void drop_stream_notes(state& in, const channel_key& channel) {
  if (!keeps_stream_notes(in))
    return;
  in.rows().drop<finished_stream_row>(channel);
  in.rows().drop<stream_note_row>(channel);
}

} // namespace jindou::storage
