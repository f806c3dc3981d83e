#include "storage/chat/history/apply_revisions.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/history/change_author_row.hpp"
#include "storage/chat/conversations/apply_mentions.hpp"
#include "storage/chat/files/file_holds.hpp"
#include "storage/chat/groups/rules/channel_status.hpp"
#include "storage/chat/history/message_rows.hpp"
#include "storage/chat/pins/apply_pins.hpp"
#include "storage/chat/threads/card_rules.hpp"
#include "storage/chat/threads/quote_rules.hpp"
#include "storage/state/formats/deletion_mark.hpp"
#include "storage/state/formats/expired_seqs.hpp"

#include <string>
#include <utility>

// No decision here reads the log row of a message, because each node erases
// that row at its own time.

namespace jindou::storage {

namespace {

result<void> release_row(state& in, channel& of, message_seq seq) {
  TRY(at, in.channels().locate(of, seq));
  in.removal().drop_row(at);
  return {};
}

/// Gives the record of a revision the header of its original message.
void stamp_revision(revision_row& x, group_id group, std::uint64_t time) {
  record::stamp(x.record, {.group = group,
                           .kind = record::kind::command,
                           .op = static_cast<std::uint8_t>(
                             command::append_message::declared.code),
                           .index = x.entry,
                           .time = time});
}

byte_vector tombstone_record(const channel_row& of,
                             const command::deleted_message& x,
                             bool has_expired = false) {
  command::append_message body;
  if (has_expired)
    body.flags = command::append_flags::expired;
  body.message_id = x.message_id;
  body.chan_no = of.chan_no;
  body.channel_type = of.key.type;
  body.from_uid = x.from_uid;
  byte_vector res;
  command::encode(body, res); // a name always fits
  return res;
}

/// The policy has checked this, but perhaps before the setting changed.
errc objection_to_user_change(const channel_row& x) {
  if (is_frozen(x))
    return errc::frozen;
  return (x.flags & command::channel_flags::final_messages) != 0
           ? errc::final_messages
           : errc::none;
}

/// Replaces the rows that say who has last changed the message `seq`.
result<void> note_change_author(state& in, const channel_key& channel,
                                message_seq seq,
                                const command::change_author& by) {
  using keyed::change_author_row;
  if (in.mark().feature_level < ninth_feature_level)
    return {};
  auto& rows = in.rows();
  if (by.kind != command::changer::unknown) {
    rows.put(change_author_row{channel, seq, {}, by.kind});
    if (!by.uid.empty())
      rows.put(change_author_row{channel, seq, by.uid, by.kind});
    return {};
  }
  // Only an edit can have come before, and its row has no uid.
  TRY(found, rows.has<change_author_row>(channel, seq, std::string{}));
  if (found)
    rows.drop<change_author_row>(channel, seq, std::string{});
  return {};
}

command::change_author author_of_deletion(const command::messages_delete& x,
                                          std::size_t item) {
  if (!x.by || x.is_of_expired())
    return {};
  auto res = *x.by;
  if (!res.uid.empty() && res.uid == x.messages[item].from_uid)
    return {command::changer::author};
  return res;
}

} // namespace

void mark_deletion(state& in, raft::log_index index) {
  put_control(in.rows(), deletion_mark_name, std::to_string(index));
}

result<void> release_revised_rows(state& in, raft::log_index to) {
  TRY(passed, in.rows().revisions({.by = revision_range::order::entry,
                                   .first = in.mark().keep_from + 1,
                                   .last = to}));
  for (const auto& x : passed) {
    TRY(of, in.channels().find(x.chan_no));
    if (of == nullptr)
      return damaged("revision of an unknown channel");
    TRY(release_row(in, *of, x.seq));
  }
  return {};
}

/// A scan by key would read the records too.
result<void> drop_message_rows(table_tag<revision_row>,
                               const leaving_messages& x) {
  const auto chan_no = x.of.row.chan_no;
  TRY(all, x.in.rows().revisions(
             {.chan_no = chan_no, .first = x.first, .last = x.last}));
  for (const auto& one : all)
    x.in.rows().drop<revision_row>(chan_no, one.seq);
  return {};
}

/// If the log is already trimmed past the row, it is released now. The first
/// revision has version 0 if it only removes a quote.
result<void> revision_rules::revise(channel& of, revision_row x,
                                    std::uint64_t time) {
  if (x.version <= 1 && x.entry <= state_.mark().keep_from)
    TRY(release_row(state_, of, x.seq));
  stamp_revision(x, head_.group, time);
  x.chan_no = of.row.chan_no;
  state_.rows().put(x);
  return marks_.extras(of.row.key);
}

result<void> revision_rules::on(const command::message_edit& x) {
  auto body = command::decode_append(x.message);
  if (!body || x.message[0] != std::byte{record::format} || !is_editable(*body)
      || x.entry >= head_.index || !fits_level(*body, state_.mark()))
    return refuse(errc::invalid_argument);
  TRY(found, state_.channels().find(x.channel.type, x.channel.id));
  auto* in = found;
  if (in == nullptr || x.seq <= in->row.hidden_to || x.seq > in->head.last_seq)
    return refuse(errc::not_found);
  TRY(gone, expired_seqs{state_.rows(), in->row}.contains(x.seq));
  if (gone)
    return refuse(errc::not_found);
  res_.chan_no = in->row.chan_no;
  res_.message_id = body->message_id;
  res_.seq = x.seq;
  TRY(before,
      state_.rows().find<edit_request_row>(res_.chan_no, x.seq, x.request_id));
  return before ? repeat_edit(x, *before) : edit(*in, x, *body);
}

result<void> revision_rules::repeat_edit(const command::message_edit& x,
                                         const edit_request_row& first) {
  if (first.payload_digest != x.payload_digest
      || first.version - 1 != x.expected_version)
    return refuse(errc::request_reused);
  res_.duplicate = true;
  res_.changed = first.version;
  res_.time = first.updated;
  return {};
}

result<void> revision_rules::edit(channel& in, const command::message_edit& x,
                                  const command::append_message& body) {
  const auto by_user = (body.flags & command::append_flags::of_back_end) == 0;
  if (by_user)
    REFUSE_IF(objection_to_user_change(in.row));
  TRY(old, state_.rows().find<revision_row>(in.row.chan_no, x.seq));
  auto version = old ? old->version : 0;
  if (version != x.expected_version)
    return refuse(errc::version_conflict);
  if (version >= UINT32_MAX - 1) // the last version is for a deletion
    return refuse(errc::too_large);
  using enum command::changer;
  TRY(replace_mentions(state_, in, x.seq, body));
  TRY((file_holds{state_, head_}.replace_uses(in.row, x.seq, body)));
  TRY(note_edit_of_pin(state_, head_.index, in.row.key, x.seq));
  TRY(edit_card(state_, in, {x.seq, version + 1, head_.time}, body));
  TRY(note_change_author(state_, in.row.key, x.seq,
                         {by_user ? author : back_end}));
  res_.changed = version + 1;
  state_.rows().put(edit_request_row{in.row.chan_no, x.seq, x.request_id,
                                     x.payload_digest, res_.changed,
                                     head_.time});
  return quote_rules{state_, head_, res_}.revise(
    in,
    {x.seq, old ? old->entry : x.entry, change_number_of(head_.index, 0), false,
     res_.message_id, res_.changed, head_.time, x.message},
    body, x.time);
}

result<void> revision_rules::on(const command::messages_delete& x) {
  TRY(found, state_.channels().find(x.channel.type, x.channel.id));
  if (found == nullptr)
    return refuse(errc::not_found);
  if (x.by_user)
    REFUSE_IF(objection_to_user_change(found->row));
  res_.chan_no = found->row.chan_no;
  for (std::size_t i = 0; i < x.messages.size(); ++i) {
    TRY(delete_message(*found, x.messages[i], i, x.is_of_expired()));
    if ((res_.changed >> i & 1U) != 0)
      TRY(note_change_author(state_, x.channel, x.messages[i].seq,
                             author_of_deletion(x, i)));
  }
  return {};
}

/// A deleted message is marked like an expired one. So paging, unread counts
/// and conversation lists skip it without reading its tombstone.
result<void> revision_rules::delete_message(channel& in,
                                            const command::deleted_message& x,
                                            std::size_t item,
                                            bool has_expired) {
  if (x.seq <= in.row.removed_to || x.seq > in.head.last_seq
      || x.entry >= head_.index)
    return {};
  TRY(old, state_.rows().find<revision_row>(in.row.chan_no, x.seq));
  if (old && old->deleted)
    return forget_sender(in, x, *std::move(old));
  expired_seqs expired{state_.rows(), in.row};
  TRY(gone, expired.contains(x.seq));
  if (gone)
    return {};
  TRY(expired.mark(x.seq, true));
  state_.channels().touch(in);
  TRY(drop_rows_of({state_, head_, in, message_stage::deletion, x.seq, x.seq,
                    std::span(&x.streamed, 1)}));
  res_.changed |= 1U << item;
  // Without a change number, no feed or webhook reports the deletion.
  const auto change = has_expired ? 0 : change_number_of(head_.index, item);
  return revise(in,
                {x.seq, old ? old->entry : x.entry, change, true, x.message_id,
                 old ? old->version + 1 : 1, head_.time,
                 tombstone_record(in.row, x, has_expired)},
                x.time);
}

/// It gets no change number, because no feed or webhook reports an import.
result<void> revision_rules::import_deletion(channel& in,
                                             const command::append_message& x) {
  const auto seq = in.head.last_seq;
  TRY((expired_seqs{state_.rows(), in.row}.mark(seq, true)));
  const command::deleted_message gone{
    seq, x.message_id, head_.index, head_.time, std::string{x.from_uid}, {}};
  return revise(in,
                {seq, head_.index, 0, true, x.message_id, 1,
                 head_.time + (std::uint64_t{x.expire} * 1'000),
                 tombstone_record(in.row, gone)},
                head_.time);
}

/// The tombstone keeps its change number, so no feed reports it again.
result<void> revision_rules::forget_sender(const channel& in,
                                           const command::deleted_message& x,
                                           revision_row tombstone) {
  if (!x.from_uid.empty())
    return {};
  tombstone.record = tombstone_record(in.row, x);
  stamp_revision(tombstone, head_.group, x.time);
  state_.rows().put(tombstone);
  return {};
}

} // namespace jindou::storage
