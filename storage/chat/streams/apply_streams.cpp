#include "messages/basics/try.hpp"
#include "messages/chat/history/revision.hpp"
#include "messages/chat/streams/event_ids_row.hpp"
#include "messages/chat/streams/stream_result.hpp"
#include "messages/raft/feature_level.hpp"
#include "storage/chat/conversations/change_marks.hpp"
#include "storage/chat/history/message_rows.hpp"
#include "storage/chat/streams/answers.hpp"
#include "storage/chat/streams/message_streams.hpp"
#include "storage/chat/streams/stream_holders.hpp"
#include "storage/state/formats/expired_seqs.hpp"
#include "storage/state/rules/applying.hpp"

#include <algorithm>
#include <optional>
#include <ranges>
#include <span>
#include <utility>

// Applies stream events. A stream event is one part of a streamed message, such
// as the next words of a generated reply.

namespace jindou::storage {

namespace {

/// True if `x` names a message that is hidden or marked as expired.
result<bool> has_lost_owner(state& in, channel& of,
                            const command::event_put& x) {
  if (x.owner_seq <= of.row.hidden_to)
    return x.owner_seq != 0;
  return expired_seqs{in.rows(), of.row}.contains(x.owner_seq);
}

/// True for an event of any stream after a user's stop, and for a stop after
/// the end. It must not be pushed, because all members must keep the same text
/// and status.
bool has_lost_race(const command::event_put& x, const message_streams& all,
                   std::uint32_t level) {
  if (level < seventh_feature_level || x.effect == event_effect::restore)
    return false;
  return all.stopped
         || (x.event.is_stopped()
             && (has_ended(all.own.status) || all.finished));
}

bool stays_private(const command::event_put& x, const stream_state& old) {
  return old.has_had_private_event() || is_private(x.event.visibility);
}

/// Records that the stream has had a private event. Returns true if the mark
/// was missing.
bool mark_private(stream_state& x) {
  if (x.visibility.starts_with(stream_state::private_mark))
    return false;
  x.visibility.insert(0, 1, stream_state::private_mark);
  return true;
}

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

/// True if the end of the stream `key` has given the message its result.
bool brings_result(std::span<const stream_state> all, const std::string& key) {
  const auto* shown = result_among(all);
  if (shown == nullptr)
    return false;
  // `stream.finish` adds nothing to a stream that has ended the message before.
  const auto ends = has_ended(shown->status)
                    && (!shown->has_one_end || shown->key == main_stream);
  return key == (ends ? shown->key : finish_stream);
}

/// Applies the event `x` to the streams `name` of a channel.
struct event_rule {
  result<void> run();

  state& in;
  const record::head& head;
  const channel_row& of;
  const std::string& name;
  const command::event_put& x;
  command::applied& res;
  answer_book book{in, head};
  /// Streams from before feature level 11 have none.
  std::optional<keyed::answer_row> answer = {};

private:
  bool has_one_end() const {
    return answer && answer->has_one_end;
  }

  /// A stop and a timeout must also end a message that has reached its limits.
  bool interrupts() const {
    return x.silent_since != 0
           || (has_one_end() && x.event.is_stopped()
               && x.event.key == main_stream && x.event.content_bytes() == 0);
  }

  bool ends_all_streams() const {
    return interrupts()
           || (has_one_end() && x.event.key == finish_stream
               && !is_private(x.event.visibility));
  }

  result<void> ignore(std::uint32_t seq, stream_status status);
  result<void> change_once(message_streams all);
  result<void> change(message_streams all);
  void note_start(const message_streams& all);
  result<void> follow_end();
  void end_open_streams(std::span<stream_state> all);
  void number_open_streams(std::span<stream_state> all);
  result<void> note_result();
};

result<void> event_rule::run() {
  TRY(found, book.find(of, name, x));
  answer = std::move(found);
  if (x.silent_since != 0
      && (!answer || answer->is_ended || answer->position != x.silent_since)) {
    res.duplicate = true;
    return {};
  }
  TRY(stored, streams_of(in.rows(), of.chan_no, name));
  const auto timed_out
    = answer && std::ranges::any_of(stored, &stream_state::has_timed_out);
  message_streams all{std::move(stored), x.event.key};
  if (timed_out)
    return ignore(all.own.seq, stream_status::error);
  if (has_lost_race(x, all, in.mark().feature_level))
    return ignore(all.own.seq, all.final_status());
  return x.is_idempotent ? change_once(std::move(all)) : change(std::move(all));
}

result<void> event_rule::ignore(std::uint32_t seq, stream_status status) {
  res.duplicate = true;
  res.changed = seq;
  res.stream = status;
  return {};
}

result<void> event_rule::change_once(message_streams all) {
  if (all.finished || has_ended(all.own.status))
    return ignore(all.is_new ? all.last_seq : all.own.seq, all.final_status());
  const message_seq seq = x.owner_seq;
  TRY(found, in.rows().find<keyed::event_ids_row>(of.key, seq));
  auto ids = std::move(found).value_or(keyed::event_ids_row{of.key, seq});
  if (ids.contains(x.event.event_id))
    return ignore(all.own.seq, stream_status::open);
  TRY(change(std::move(all)));
  if (res.error != errc::none)
    return {};
  if (x.event.key == finish_stream) {
    in.rows().drop<keyed::event_ids_row>(of.key, seq);
    return {};
  }
  ids.add(x.event.event_id);
  in.rows().put(ids);
  return {};
}

result<void> event_rule::change(message_streams all) {
  if (x.effect == event_effect::append)
    res.text_offset = static_cast<std::uint32_t>(all.own.text.size());
  res.duplicate = is_retried_delta(x, all.own);
  res.error = res.duplicate ? errc::none : check_event(x, all);
  const auto hidden = in.mark().feature_level >= third_feature_level
                      && stays_private(x, all.own);
  const auto changes
    = !res.duplicate && res.error == errc::none && changes_stream(x, all.own);
  if (changes && !change_stream(x, head.time, all) && !interrupts())
    res.error = errc::too_large;
  if (res.error != errc::none)
    return {};
  if ((hidden && mark_private(all.own)) || changes)
    in.rows().put(stream_row{all.own, of.chan_no, name});
  if (changes)
    note_start(all);
  res.changed = all.own.seq;
  res.stream = is_delta(x.effect) ? stream_status::open : all.own.status;
  if (changes && has_ended(all.own.status))
    TRY(follow_end());
  if (answer)
    book.renew(*answer, x.timeout_ms);
  return {};
}

void event_rule::note_start(const message_streams& all) {
  if (!answer || !answer->has_one_end || !all.is_new
      || x.event.key == finish_stream
      || (x.event.key == main_stream && all.others == 0))
    return;
  in.rows().put(
    keyed::stream_start_row{of.key, answer->seq, x.event.key,
                            static_cast<std::uint32_t>(all.others + 1),
                            static_cast<std::uint32_t>(all.main_bytes)});
}

/// Call this when the event has ended its stream.
result<void> event_rule::follow_end() {
  if (in.mark().feature_level < third_feature_level
      || x.effect == event_effect::restore)
    return {};
  TRY(all, streams_of(in.rows(), of.chan_no, name));
  for (auto& one : all)
    one.has_one_end = has_one_end();
  auto has_new_result = brings_result(all, x.event.key);
  if (x.is_idempotent && x.event.key == finish_stream) {
    // Even a private finish closes the main stream.
    const auto had_result = result_among(all) != nullptr;
    number_open_streams(all);
    has_new_result = has_new_result || (!had_result && result_among(all));
  } else if (ends_all_streams()) {
    end_open_streams(all);
  }
  if (has_new_result)
    TRY(note_result());
  if (!answer || answer->is_ended || ending_among(all) == nullptr)
    return {};
  return book.end(*std::exchange(answer, std::nullopt));
}

/// They get no event of their own, so their last event stays as it is.
void event_rule::end_open_streams(std::span<stream_state> all) {
  for (auto& one : all) {
    if (has_ended(one.status))
      continue;
    one.status = x.event.status;
    one.error = x.event.error;
    if (one.seq == 0)
      one.occurred_at = head.time;
    in.rows().put(stream_row{one, of.chan_no, name});
  }
}

/// They take the sequence numbers before that of the finish, in key order.
void event_rule::number_open_streams(std::span<stream_state> all) {
  auto seq = res.changed;
  for (auto& one : std::views::reverse(all)) {
    if (has_ended(one.status))
      continue;
    close_by_finish(x.event, --seq, head.time, one);
    in.rows().put(stream_row{one, of.chan_no, name});
  }
}

/// Gives a streamed message a change number when it has finished, so that a
/// client which gets no EVENT frames learns its text.
result<void> event_rule::note_result() {
  TRY(seq, answer
             ? result<message_seq>{answer->seq}
             : message_of_streams(in.rows(), of.chan_no, name, x.owner_seq));
  if (seq == 0)
    return {};
  TRY(drop_finished_streams(in.rows(), of.key, seq, seq));
  const auto change = change_number_of(head.index, 0);
  in.rows().put(finished_stream_row{of.key, change, seq, head.time});
  in.rows().put(stream_change_row{of.key, seq, change});
  return change_marks{in, head.index}.extras(of.key);
}

} // namespace

result<void> applying::on(const command::event_put& x) {
  if (x.channel.id.empty() || x.client_msg_no.empty() || x.event.key.empty())
    return refuse(errc::invalid_argument);
  if (x.is_idempotent && state_.mark().feature_level < eleventh_feature_level)
    return refuse(errc::invalid_argument);
  TRY(to, find_or_make(x.channel));
  if (to == nullptr)
    return refuse(errc::unavailable);
  res_.chan_no = to->row.chan_no;
  TRY(lost, has_lost_owner(state_, *to, x));
  if (lost)
    return refuse(errc::not_found);
  if (state_.mark().feature_level < third_feature_level)
    return event_rule{state_, head_, to->row, x.client_msg_no, x, res_}.run();
  TRY(name, streams_name_for(state_, to->row,
                             {x.client_msg_no, x.from_uid, x.owner_seq}));
  if (!name)
    return refuse(errc::not_found);
  return event_rule{state_, head_, to->row, *name, x, res_}.run();
}

result<void> drop_message_rows(table_tag<stream_row>,
                               const leaving_messages& x) {
  const auto chan_no = x.of.row.chan_no;
  // The holders stay until their messages are removed.
  if (x.stage == message_stage::purge) {
    x.in.rows().drop<stream_row>(chan_no);
    return {};
  }
  TRY(held, release_streams(x.in, chan_no, x.first, x.last));
  // The shared streams with the number of a holder are another message's.
  if (held != 0 && x.stage != message_stage::removal)
    return {};
  for (const auto& client_msg_no : x.streamed)
    TRY(drop_shared_streams(x.in, chan_no, client_msg_no));
  return {};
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
