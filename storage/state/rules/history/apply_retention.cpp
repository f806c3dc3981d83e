#include "storage/state/rules/history/apply_retention.hpp"

#include "messages/raft/feature_level.hpp"
#include "storage/state/formats/expired_seqs.hpp"
#include "storage/state/formats/line_runs.hpp"
#include "storage/state/formats/stream_holders.hpp"
#include "storage/state/formats/stream_origins.hpp"
#include "storage/state/reads/revision_reads.hpp"
#include "storage/state/rules/files/file_holds.hpp"
#include "storage/state/rules/history/apply_pins.hpp"
#include "storage/state/rules/history/apply_reactions.hpp"
#include "storage/state/rules/history/apply_revisions.hpp"
#include "storage/state/rules/history/finished_streams.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

result<void> drop_imported_id(state& in, const channel& of, message_seq seq,
                              message_id id) {
  if (seq > of.row.moved_to)
    return {};
  auto named = imported_seq(in.rows(), of.row.chan_no, id);
  if (!named)
    return named.error();
  // Keep the mapping from id to sequence number if a later imported message has
  // reused the id.
  if (*named == seq)
    in.rows().drop<moved_row>(of.row.chan_no, id);
  return {};
}

/// Deletes the imported message `seq` from the table `moved`, which maps
/// imported ids to sequence numbers. If the stored message or its page is
/// corrupt, the id cannot be read. The mapping then stays, which is harmless.
result<void> drop_imported_id(state& in, channel& of, message_seq seq) {
  auto rec = facts_record(in, of, seq);
  if (!rec)
    return rec.error();
  auto x = command::decode_append(*rec);
  return x ? drop_imported_id(in, of, seq, x->message_id) : result<void>{};
}

/// Removes a channel's remaining messages up to the sequence number `to`. Also
/// deletes their expiry flags, their revisions and, for imported messages, the
/// mappings from id to sequence number.
result<void> remove_messages(state& in, channel& of, message_seq to) {
  expired_seqs expired{in.rows(), of.row};
  for (auto seq = message_seq{of.row.removed_to} + 1; seq <= to; ++seq) {
    auto done = expired.mark(seq, false);
    if (done && seq <= of.row.moved_to)
      done = drop_imported_id(in, of, seq);
    if (!done)
      return done;
  }
  if (auto held
      = release_streams(in, of.row.chan_no, of.row.removed_to + 1, to);
      !held)
    return held.error();
  if (auto gone
      = drop_finished_streams(in, of.row.key, of.row.removed_to + 1, to);
      !gone)
    return gone;
  if (auto gone
      = drop_reactions_and_mentions(in, of.row.key, of.row.removed_to + 1, to);
      !gone)
    return gone;
  if (auto gone = line_runs{in, of.row}.drop_to(to); !gone)
    return gone;
  auto done = drop_revisions(in, of.row.chan_no, of.row.removed_to + 1, to);
  return done ? in.removal().drop_messages(of, to) : done;
}

} // namespace

result<void> drop_streamed(state& in, chan_t chan_no,
                           const std::string& client_msg_no) {
  if (client_msg_no.empty()
      || (in.mark().feature_level >= third_feature_level
          && !can_name_shared_streams(client_msg_no)))
    return {};
  in.rows().drop<stream_row>(chan_no, client_msg_no);
  return drop_stream_origin(in, chan_no, client_msg_no);
}

result<void> drop_rows_of(state& in, const record::head& head,
                          const channel_row& of, message_seq seq,
                          const std::string& client_msg_no) {
  if (auto done = file_holds{in, head}.drop_uses(of.key, seq, seq); !done)
    return done;
  if (auto done = drop_reactions_and_mentions(in, of.key, seq, seq); !done)
    return done;
  if (auto done = drop_pins(in, head.index, of.key, seq, seq); !done)
    return done;
  if (auto done = drop_finished_streams(in, of.key, seq, seq); !done)
    return done;
  const auto held = release_streams(in, of.chan_no, seq, seq);
  if (!held)
    return held.error();
  return *held != 0 ? result<void>{}
                    : drop_streamed(in, of.chan_no, client_msg_no);
}

void request_trim(cut_row& mark, raft::log_index to) {
  if (mark.feature_level > first_feature_level)
    mark.hidden_at = to + 1;
}

result<retention_view> retention_of(state& in, const channel_key& key) {
  auto own = control_value(in.rows(), policy_name(key));
  auto of_type
    = own ? control_value(in.rows(), policy_name({key.type, {}})) : own;
  if (!of_type)
    return of_type.error();
  retention_view res{std::nullopt, policy_in(of_type->value_or(""))};
  if (!key.id.empty())
    res.own = policy_in(own->value_or(""));
  auto found = in.channels().find(key.type, key.id);
  if (!found)
    return found.error();
  if (*found != nullptr) {
    res.hidden_to = (*found)->row.hidden_to;
    res.removed_to = (*found)->row.removed_to;
  }
  return res;
}

result<void> retention_rules::on(const command::messages_hide& x) {
  auto now = retention_of(state_, x.channel);
  if (!now)
    return now.error();
  if (x.to != 0 && x.policy != policy_value(now->policy()))
    return refuse(errc::not_allowed);
  auto found = state_.channels().find(x.channel.type, x.channel.id);
  if (!found)
    return found.error();
  if (*found == nullptr)
    return {};
  auto& row = (*found)->row;
  auto last = static_cast<std::uint32_t>((*found)->head.last_seq);
  if (x.to == 0) {
    state_.rows().drop<stream_row>(row.chan_no);
    drop_finished_streams(state_, row.key);
    if (auto gone = drop_reactions_and_mentions(state_, row.key); !gone)
      return gone;
  }
  auto to = std::max(row.hidden_to, x.to == 0 ? last : std::min(x.to, last));
  if (auto gone = drop_pins(state_, head_.index, row.key, 1, to); !gone)
    return gone;
  res_.changed = to - row.hidden_to;
  row.hidden_to = to;
  state_.channels().touch(**found);
  state_.mark().hidden_at = head_.index;
  return res_.changed != 0 ? marks_.extras(row.key) : result<void>{};
}

result<void> retention_rules::on(const command::messages_remove& x) {
  auto found = state_.channels().find(x.chan_no);
  if (!found)
    return found.error();
  if (*found == nullptr || x.to <= (*found)->row.removed_to)
    return {};
  auto& row = (*found)->row;
  if (x.to > row.hidden_to || x.to - row.removed_to > removed_rows_max)
    return refuse(errc::invalid_argument);
  if (auto gone
      = file_holds{state_, head_}.drop_uses(row.key, row.removed_to + 1, x.to);
      !gone)
    return gone;
  if (auto gone = remove_messages(state_, **found, x.to); !gone)
    return gone;
  for (const auto& client_msg_no : x.streamed)
    if (auto gone = drop_streamed(state_, x.chan_no, client_msg_no); !gone)
      return gone;
  res_.changed = x.to - row.removed_to;
  row.removed_to = x.to;
  state_.channels().touch(**found);
  return {};
}

/// Marks a message as expired. It uses only the data in the command, because
/// the message's row may be corrupt on this node.
result<void> retention_rules::on(const command::message_expire& x) {
  auto found = state_.channels().find(x.chan_no);
  if (!found)
    return found.error();
  if (*found == nullptr || x.seq <= (*found)->row.hidden_to)
    return {};
  if (x.seq > (*found)->head.last_seq || x.index > state_.mark().keep_from)
    return refuse(errc::invalid_argument);
  auto at = state_.channels().locate(**found, x.seq);
  if (!at)
    return at.error();
  auto revised = state_.rows().find<revision_row>(x.chan_no, x.seq);
  if (!revised)
    return revised.error();
  if (*revised && (*revised)->deleted)
    return {};
  if (*revised)
    drop_revision(state_, x.chan_no, x.seq);
  expired_seqs expired{state_.rows(), (*found)->row};
  if (auto marked = expired.mark(x.seq, true); !marked)
    return marked;
  state_.channels().touch(**found);
  state_.removal().drop_row(*at);
  if (auto gone
      = drop_rows_of(state_, head_, (*found)->row, x.seq, x.client_msg_no);
      !gone)
    return gone;
  if (auto marked = marks_.expiry((*found)->row.key); !marked)
    return marked;
  res_.changed = 1;
  // Duplicates and stream events of this message lie before this entry.
  request_trim(state_.mark(), head_.index - 1);
  return drop_imported_id(state_, **found, x.seq, x.message_id);
}

result<void> retention_rules::on(const command::log_trim& x) {
  auto& mark = state_.mark();
  if (x.to <= mark.keep_from)
    return {};
  if (x.to >= mark.applied || x.to - mark.keep_from > trimmed_entries_max)
    return refuse(errc::invalid_argument);
  if (auto gone = state_.removal().drop_entries(x.to); !gone)
    return gone;
  if (auto gone = release_revised_rows(state_, x.to); !gone)
    return gone;
  mark.keep_from = x.to;
  mark.apply_schema = state_by_copy;
  return {};
}

} // namespace jindou::storage
