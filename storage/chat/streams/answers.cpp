#include "storage/chat/streams/answers.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/history/revision.hpp"
#include "messages/chat/streams/stream_result.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/system/numbers.hpp"
#include "storage/chat/history/apply_retention.hpp"
#include "storage/chat/history/message_rows.hpp"
#include "storage/chat/history/readable_seqs.hpp"
#include "storage/chat/history/revision_reads.hpp"
#include "storage/chat/streams/stream_holders.hpp"
#include "storage/state/reads/table_reads.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

using keyed::answer_list_row;
using keyed::answer_row;
using keyed::stream_start_row;

/// The end of an answer asks for a trim of the log, which frees its deltas.
/// Each request makes retention scan the group's channels. So this many entries
/// and this much time must have passed. Both are a part of the log format.
constexpr raft::log_index entries_per_answer_trim = 256;
constexpr std::uint64_t answer_trim_period_ms = 60'000;

/// The control value with the time of the last such request.
constexpr std::string_view answer_trim_name = "answer-trim";

/// A page takes no further answer beyond this size.
constexpr std::size_t answer_page_bytes_enough = 1 << 20;

/// The clock of a proposer can also go back.
std::uint64_t ms_between(std::uint64_t a, std::uint64_t b) {
  return std::max(a, b) - std::min(a, b);
}

void unlist_answer(keyed_tables& rows, const answer_row& x) {
  rows.drop<answer_list_row>(x.is_ended, x.position, x.channel, x.seq);
}

result<void> add_stream_starts(keyed_tables& in, const answer_row& of,
                               std::vector<stream_state>& to) {
  TRY(starts, in.list(rows_with<stream_start_row>(of.channel, of.seq)));
  for (auto& x : to) {
    x.has_one_end = true;
    const auto start = std::ranges::find(starts, x.key, &stream_start_row::key);
    if (start != starts.end()) {
      x.place = start->place;
      x.text_offset = start->text_offset;
    }
  }
  std::ranges::stable_sort(to, {}, &stream_state::place);
  return {};
}

/// Returns nothing if reads do not return the message.
result<std::optional<stored_message>>
message_of_answer(state& in, channel& of, message_seq seq,
                  message_lifetimes* lifetimes) {
  if (seq > of.head.last_seq)
    return std::optional<stored_message>{};
  TRY(readable, (readable_seqs{in, of, lifetimes}.contains(seq)));
  if (!readable)
    return std::optional<stored_message>{};
  TRY(rec, current_record(in, of, seq));
  revision_row row;
  row.seq = seq;
  row.record = std::move(rec).value_or(byte_vector{});
  return message_of(std::move(row));
}

result<std::optional<listed_answer>>
read_answer(state& in, const answer_list_row& x, message_lifetimes* lifetimes) {
  std::optional<listed_answer> res;
  // The erasure of a chat deletes the two rows one after the other.
  TRY(row, in.rows().find<answer_row>(x.channel, x.seq));
  TRY(of, in.channels().find(x.channel.type, x.channel.id));
  if (!row || of == nullptr)
    return res;
  TRY(message, message_of_answer(in, *of, x.seq, lifetimes));
  if (!message)
    return res;
  res = listed_answer{*std::move(row), *std::move(message)};
  if (x.is_ended) {
    TRY(streams,
        streams_for_readers(in.rows(), in.mark().feature_level, of->row, x.seq,
                            res->message.body.client_msg_no));
    res->streams = std::move(streams);
  }
  return res;
}

std::size_t bytes_of_answer(const listed_answer& x) {
  auto res = x.message.record.size();
  for (const auto& stream : x.streams)
    res += stream.content_bytes();
  return res;
}

} // namespace

result<void> answer_book::begin(const channel& of,
                                const command::append_message& x) {
  if (in_.mark().feature_level < eleventh_feature_level
      || x.client_msg_no.empty() || is_command_channel(of.row.key.id)
      || (x.flags & command::append_flags::imported) != 0)
    return {};
  const auto seq = of.head.last_seq;
  // A user's message must not end shared streams, which can be another one's.
  TRY(holds, holds_streams(in_.rows(), of.row.chan_no, seq));
  if (!holds && !x.is_from_back_end())
    return {};
  const answer_row row{of.row.key, seq,
                       (x.details.flags & command::detail_flags::one_end) != 0};
  // Events can come before their message.
  TRY(streams,
      streams_of_message(in_.rows(), of.row.chan_no, seq, x.client_msg_no));
  for (auto& one : streams)
    one.has_one_end = row.has_one_end;
  put(row, ending_among(streams) != nullptr);
  return {};
}

result<std::optional<answer_row>>
answer_book::find(const channel_row& of, const std::string& name,
                  const command::event_put& x) {
  if (in_.mark().feature_level < eleventh_feature_level
      || x.effect == event_effect::restore)
    return std::optional<answer_row>{};
  TRY(seq, message_of_streams(in_.rows(), of.chan_no, name, x.owner_seq));
  return in_.rows().find<answer_row>(of.key, seq);
}

void answer_book::renew(const answer_row& x, std::uint64_t timeout_ms) {
  if (x.is_ended || ms_between(head_.time, x.time) < renewal_ms_for(timeout_ms))
    return;
  unlist_answer(in_.rows(), x);
  put(x, false);
}

result<void> answer_book::end(const answer_row& x) {
  unlist_answer(in_.rows(), x);
  put(x, true);
  return trim_if_due();
}

void answer_book::put(answer_row x, bool is_ended) {
  x.is_ended = is_ended;
  x.position = change_number_of(head_.index, 0);
  x.time = head_.time;
  in_.rows().put(x);
  in_.rows().put(answer_list_row{is_ended, x.position, x.channel, x.seq});
}

result<void> answer_book::trim_if_due() {
  if (head_.index < in_.mark().hidden_at + entries_per_answer_trim)
    return {};
  TRY(stored, control_value(in_.rows(), answer_trim_name));
  const auto last = leading_number<std::uint64_t>(stored.value_or(""));
  if (last && ms_between(head_.time, *last) < answer_trim_period_ms)
    return {};
  put_control(in_.rows(), answer_trim_name, std::to_string(head_.time));
  request_trim(in_.mark(), head_.index);
  return {};
}

result<void> drop_message_rows(table_tag<answer_row>,
                               const leaving_messages& x) {
  auto& rows = x.in.rows();
  TRY(all, rows_up_to(rows, rows_with<answer_row>(x.of.row.key).from(x.first),
                      x.last));
  for (const auto& one : all) {
    unlist_answer(rows, one);
    rows.drop<answer_row>(one.channel, one.seq);
  }
  return {};
}

result<std::vector<stream_state>>
streams_for_readers(keyed_tables& in, std::uint32_t level,
                    const channel_row& of, message_seq seq,
                    std::string_view client_msg_no) {
  TRY(res, streams_of_message(in, of.chan_no, seq, client_msg_no));
  const auto is_plain = std::ranges::all_of(
    res, [](const auto& x) { return x.key == main_stream; });
  if (level < eleventh_feature_level || is_plain)
    return res;
  TRY(answer, in.find<answer_row>(of.key, seq));
  if (answer && answer->has_one_end)
    TRY(add_stream_starts(in, *answer, res));
  return res;
}

result<listed_answers> view_of(const fetch_answers& what, state& of,
                               message_lifetimes* lifetimes) {
  listed_answers res{.applied = of.mark().applied};
  if (of.mark().feature_level < eleventh_feature_level)
    return res;
  const auto limit = std::min(what.limit, fetch_answers::answers_max);
  TRY(places,
      of.rows().list(rows_with<answer_list_row>(what.are_ended)
                       .from(what.after + 1, channel_key{}, message_seq{0}),
                     limit));
  std::size_t bytes = 0;
  for (std::size_t i = 0; i < places.size() && res.full_at == 0
                          && places[i].position <= what.up_to;
       ++i) {
    TRY(found, read_answer(of, places[i], lifetimes));
    if (found) {
      bytes += bytes_of_answer(*found);
      res.answers.push_back(*std::move(found));
    }
    if (i + 1 == limit || bytes >= answer_page_bytes_enough)
      res.full_at = places[i].position;
  }
  return res;
}

} // namespace jindou::storage
