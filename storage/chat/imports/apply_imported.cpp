#include "storage/chat/imports/apply_imported.hpp"

#include "messages/basics/channel_flags.hpp"
#include "messages/basics/try.hpp"
#include "storage/chat/files/file_holds.hpp"
#include "storage/chat/groups/rules/apply_notes.hpp"
#include "storage/chat/history/apply_retention.hpp"
#include "storage/chat/history/apply_revisions.hpp"
#include "storage/chat/history/message_rows.hpp"
#include "storage/chat/history/revision_reads.hpp"
#include "storage/chat/threads/thread_rules.hpp"
#include "storage/state/formats/expired_seqs.hpp"
#include "storage/state/formats/own_messages.hpp"
#include "storage/state/rules/applying.hpp"

#include <algorithm>

// Applies imported messages, which got their sequence numbers and ids from
// another server.

namespace jindou::storage {

namespace {

result<void> drop_imported_id(state& in, const channel& of, message_seq seq,
                              message_id id) {
  if (seq > of.row.moved_to)
    return {};
  TRY(named, imported_seq(in.rows(), of.row.chan_no, id));
  // Keep the mapping from id to sequence number if a later imported message has
  // reused the id.
  if (named == seq)
    in.rows().drop<moved_row>(of.row.chan_no, id);
  return {};
}

/// Deletes the imported message `seq` from the table `moved`, which maps
/// imported ids to sequence numbers. If the stored message or its page is
/// corrupt, the id cannot be read. The mapping then stays, which is harmless.
result<void> drop_imported_id(state& in, channel& of, message_seq seq) {
  TRY(rec, facts_record(in, of, seq));
  auto x = command::decode_append(rec);
  return x ? drop_imported_id(in, of, seq, x->message_id) : result<void>{};
}

/// Adds a stored message to its thread, and records the uses of its files.
result<void> link_imported(state& in, const record::head& head, channel& to,
                           const command::append_message& x) {
  const auto level = in.mark().feature_level;
  if (level >= tenth_feature_level && x.reply.parent_seq != 0)
    TRY(add_to_thread(in, to, x));
  if (x.file_keys.empty() || level < sixth_feature_level)
    return {};
  return file_holds{in, head}.replace_uses(to.row, x.imported_seq, x);
}

} // namespace

/// Stores a message that is imported from another server. Imported messages
/// must come before all other messages of their channel. Their ids need not
/// increase, so the table `moved` maps each id to its sequence number. Later
/// messages have increasing ids and are found by binary search.
result<void> applying::move_in(const command::append_message& x) {
  if (x.channel_id.empty())
    return refuse(errc::invalid_argument);
  TRY(found, find_or_make({x.channel_type, std::string{x.channel_id}}));
  if (found == nullptr)
    return refuse(errc::unavailable);
  auto& to = *found;
  if (command::channel_flags::is_erasing(to.row.flags))
    return refuse(errc::group_erasing);
  if (is_kept_for_notes(state_, x.channel_type, x.channel_id, &to))
    return refuse(errc::reserved_for_notes);
  if (x.imported_seq <= to.row.moved_to)
    return move_in_again(to, x);
  if (to.head.last_seq != to.row.moved_to
      || x.imported_seq != to.row.moved_to + 1)
    return refuse(errc::not_allowed);
  const auto keeps_all = state_.mark().feature_level >= tenth_feature_level;
  if (keeps_all)
    TRY(note_kept_unread(state_, to, x));
  store(to, x, hashes_of(x, &to));
  to.row.moved_to = x.imported_seq;
  state_.channels().touch(to);
  state_.rows().put(moved_row{to.row.chan_no, x.message_id, x.imported_seq});
  if (keeps_all && (x.details.flags & command::detail_flags::was_deleted) != 0)
    return revision_rules{state_, head_, res_}.import_deletion(to, x);
  return link_imported(state_, head_, to, x);
}

/// Accepts the repeated import of a message, unless its id differs.
result<void> applying::move_in_again(channel& to,
                                     const command::append_message& x) {
  TRY(seq, imported_seq(state_.rows(), to.row.chan_no, x.message_id));
  TRY(gone, x.imported_seq <= to.row.removed_to
              ? result<bool>{true}
              : expired_seqs{state_.rows(), to.row}.contains(x.imported_seq));
  // The id of a removed or expired message is no longer stored, so it cannot
  // be compared.
  if (seq != x.imported_seq && !gone)
    return refuse(errc::not_allowed);
  TRY(revised,
      state_.rows().find<revision_row>(to.row.chan_no, x.imported_seq));
  if (revised)
    mark_deletion(state_, head_.index);
  else if (gone || x.imported_seq <= to.row.hidden_to)
    request_trim(state_.mark(), head_.index);
  repeats(to, x.imported_seq, x.message_id);
  return {};
}

result<void> import_rules::on(const command::import_extend& x) {
  TRY(found, state_.channels().find(x.channel.type, x.channel.id));
  auto* to = found;
  if (to == nullptr || x.first > message_seq{to->row.moved_to} + 1
      || x.last > to->head.last_seq)
    return refuse(errc::not_allowed);
  auto& row = to->row;
  for (const auto& one : x.messages)
    if (one.seq > std::max(row.moved_to, row.removed_to) && one.seq <= x.last)
      state_.rows().put(moved_row{row.chan_no, one.id, one.seq});
  row.moved_to = std::max(row.moved_to, static_cast<std::uint32_t>(x.last));
  state_.channels().touch(*to);
  return {};
}

result<void> drop_message_rows(table_tag<moved_row>,
                               const leaving_messages& x) {
  // The message's row may be corrupt on this node, so the command has the id.
  if (x.stage == message_stage::expiry)
    return drop_imported_id(x.in, x.of, x.first, x.id);
  const auto last = std::min<message_seq>(x.last, x.of.row.moved_to);
  for (auto seq = x.first; seq <= last; ++seq)
    TRY(drop_imported_id(x.in, x.of, seq));
  return {};
}

} // namespace jindou::storage
