#include "storage/chat/conversations/catch_up_reads.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/streams/stream_result.hpp"
#include "messages/wire/frame.hpp"
#include "storage/chat/conversations/change_marks.hpp"
#include "storage/chat/groups/rules/apply_group_erasure.hpp"
#include "storage/chat/history/revision_reads.hpp"
#include "storage/chat/pins/apply_pins.hpp"
#include "storage/chat/reactions/reaction_reads.hpp"
#include "storage/chat/streams/answers.hpp"
#include "storage/state/formats/expired_seqs.hpp"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

/// A page of extras takes no further stream beyond this size.
constexpr std::size_t stream_page_bytes_enough = 1 << 20;

result<keyed::channel_change_row> last_changes_of(state& of,
                                                  const channel_key& channel) {
  TRY(row, of.rows().find<keyed::channel_change_row>(channel));
  return std::move(row).value_or(keyed::channel_change_row{});
}

result<bool> is_gone(state& of, channel& in, message_seq seq) {
  if (seq <= in.row.hidden_to)
    return true;
  return expired_seqs{of.rows(), in.row}.contains(seq);
}

/// Returns a position that is not before that of a channel's last message. A
/// message stores its own log index, so a SEND needs no further row.
/// `removed_at` is not before the removal of any of the channel's messages.
result<std::uint64_t> last_message_position(state& of, const channel_key& key,
                                            std::uint64_t removed_at) {
  TRY(found, of.channels().find(key.type, key.id));
  if (found == nullptr || found->head.last_seq == 0)
    return std::uint64_t{0};
  auto& in = *found;
  // The cached index is not used here, so that all nodes give the same result.
  TRY(gone, is_gone(of, in, in.head.last_seq));
  if (gone)
    return removed_at;
  if (in.last_entry == 0) {
    TRY(rec, facts_record(of, in, in.head.last_seq));
    const auto head = record::read(rec);
    if (!head)
      return of.mark().applied;
    in.last_entry = head->index;
  }
  return in.last_entry;
}

/// Returns nothing if the message or its text cannot be shown.
result<std::optional<message_extra>>
extra_of_stream(state& of, channel& in, const keyed::finished_stream_row& x) {
  std::optional<message_extra> res;
  TRY(gone, x.seq > in.head.last_seq ? true : is_gone(of, in, x.seq));
  TRY(rec, gone ? byte_vector{} : facts_record(of, in, x.seq));
  revision_row row;
  row.seq = x.seq;
  row.updated = x.time;
  row.record = std::move(rec);
  auto message = message_of(std::move(row));
  if (!message || (message->body.setting & wire::setting::stream) == 0)
    return res;
  TRY(streams, streams_for_readers(of.rows(), of.mark().feature_level, in.row,
                                   x.seq, message->body.client_msg_no));
  if (const auto* shown = result_among(streams))
    res = {x.change, *std::move(message),
           finished_stream{shown->text.empty()
                             ? shown->snapshot
                             : std::string{as_text(shown->text)},
                           shown->end_reason}};
  return res;
}

/// A client keeps one extra for each message. So that of a streamed reply which
/// has lost a quote must repeat the text of its stream.
result<void> add_revised(state& of, message_change x, extras_page& to) {
  if ((x.message.body.setting & wire::setting::stream) != 0) {
    TRY(in, of.channels().find(x.message.body.chan_no));
    TRY(extra,
        extra_of_stream(of, *in,
                        {x.channel, x.change, x.message.seq, x.message.time}));
    if (extra) {
      to.extras.push_back(*std::move(extra));
      return {};
    }
  }
  to.extras.push_back({x.change, std::move(x.message)});
  return {};
}

/// Adds the finished streams up to `to.passed`, and lowers that number if the
/// page cannot take all of them.
result<void> add_finished_streams(const fetch_extras& what, state& of,
                                  extras_page& to) {
  TRY(all,
      of.rows().list(
        rows_with<keyed::finished_stream_row>(what.channel).after(what.after),
        what.limit + 1));
  TRY(found, of.channels().find(what.channel.type, what.channel.id));
  if (found == nullptr)
    return {};
  std::size_t bytes = 0;
  for (std::size_t i = 0; i < all.size() && all[i].change <= to.passed; ++i) {
    if (i == what.limit || bytes >= stream_page_bytes_enough) {
      to.passed = all[i - 1].change;
      break;
    }
    TRY(extra, extra_of_stream(of, *found, all[i]));
    if (extra && extra->stream) {
      bytes += extra->message.record.size() + extra->stream->text.size();
      to.extras.push_back(*std::move(extra));
    }
  }
  return {};
}

} // namespace

result<chat_news> channel_news_of(state& of, const channel_key& channel,
                                  std::uint64_t after) {
  TRY(reactions, reaction_state_of(of, channel));
  TRY(pins, pin_state_of(of, channel));
  chat_news res{.messages = true,
                .extras = true,
                .profile = true,
                .members = true,
                .removal = true,
                .reactions = reactions.position > after,
                .pins = pins.position > after,
                .pin_version = pins.version};
  if (after == 0)
    return res;
  TRY(last, last_changes_of(of, channel));
  TRY(message, last_message_position(of, channel, last.extras));
  res.messages = message > after;
  res.extras = last.extras > after;
  res.profile = last.profile > after;
  res.members = last.members > after;
  res.removal = last.removal > after;
  return res;
}

result<bool> has_new_profile(state& of, const channel_key& channel,
                             std::string_view reader, std::uint64_t after) {
  if (after == 0)
    return true;
  TRY(last, last_changes_of(of, channel));
  if (last.profile <= after)
    return false;
  TRY(user, of.channels().find(channel.type, channel.id));
  if (user == nullptr)
    return result<bool>{true};
  TRY(blocked, of.rows().has<member_row>(user->row.chan_no, command::list::deny,
                                         reader));
  return !blocked;
}

result<bool> has_changed_conversation(state& of, const std::string& uid,
                                      const channel_key& channel,
                                      std::uint64_t after) {
  if (after == 0)
    return true;
  TRY(last, of.rows().find<keyed::conversation_change_row>(uid, channel));
  return last && last->position > after;
}

/// Revisions from before feature level 3 have left no position.
result<change_number> extra_version_of(state& of, const channel_key& channel) {
  TRY(found, of.channels().find(channel.type, channel.id));
  if (found == nullptr)
    return change_number{0};
  TRY(newest,
      of.rows().revisions({.by = revision_range::order::change_in_channel,
                           .chan_no = found->row.chan_no,
                           .limit = 1,
                           .descending = true}));
  TRY(last, last_changes_of(of, channel));
  return std::max(change_number_of(last.extras, 0),
                  newest.empty() ? 0 : newest.front().change);
}

result<std::uint64_t> generation_of(state& of, const channel_key& channel) {
  TRY(found, of.channels().find(channel.type, channel.id));
  if (found == nullptr)
    return result<std::uint64_t>{std::uint64_t{0}};
  TRY(last, last_erasure_of(of, found->row));
  return last.generation;
}

result<left_chats> view_of(const fetch_left_chats& what, state& of) {
  TRY(oldest, oldest_cursor_of(of, what.uid));
  if (what.after < oldest)
    return left_chats{.complete = false};
  std::set<channel_key> named;
  auto add = [&](row_values& values) {
    auto x = keyed::take_row<keyed::left_chat_row>(values);
    if (x.position > what.after)
      named.insert(std::move(x.channel));
    return x.position > what.after;
  };
  TRY(of.rows().scan(rows_with<keyed::left_chat_row>(what.uid), add));
  left_chats res;
  for (const auto& channel : named) {
    TRY(is_back, of.rows().has<conversation_row>(what.uid, channel));
    if (!is_back)
      res.channels.push_back(channel);
  }
  return res;
}

result<extras_page> view_of(const fetch_extras& what, state& of) {
  TRY(latest, extra_version_of(of, what.channel));
  TRY(revised,
      view_of(fetch_revisions{what.channel, what.after, what.limit, {}}, of));
  extras_page res{{},
                  std::max(what.after, std::min(revised.passed, latest)),
                  latest,
                  revised.hidden_to};
  TRY(add_finished_streams(what, of, res));
  for (auto& x : revised.changes)
    if (x.change <= res.passed && x.message.seq > res.hidden_to)
      TRY(add_revised(of, std::move(x), res));
  std::ranges::sort(res.extras, {}, &message_extra::change);
  if (res.extras.size() > what.limit) {
    res.extras.resize(what.limit);
    res.passed = res.extras.back().change;
  }
  return res;
}

} // namespace jindou::storage
