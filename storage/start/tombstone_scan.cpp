#include "storage/start/tombstone_scan.hpp"

#include "messages/basics/try.hpp"
#include "messages/log/entries/record.hpp"
#include "storage/log/log_scan.hpp"
#include "storage/log/row_writer.hpp"
#include "storage/schema/columns.hpp"
#include "storage/state/checkpoints/journal.hpp"
#include "storage/state/formats/expired_seqs.hpp"
#include "storage/state/overlays/keyed_overlay.hpp"
#include "storage/state/state_tables.hpp"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

/// The tombstones (placeholders for expired messages) of one channel. A
/// tombstone does not contain its sequence number, so `match` finds that number
/// by the tombstone's row id.
struct tombstones {
  /// The positions of the tombstones in ascending order.
  std::vector<position> positions;
  std::vector<message_seq> seqs;

  void match(message_seq seq, position pos) {
    if (std::ranges::binary_search(positions, pos))
      seqs.push_back(seq);
  }

  void match(message_seq block_no, const position_block& block) {
    for (unsigned i = 0; i < block.size(); ++i)
      match(block_no * position_block::capacity + i + 1, block.at(i));
  }
};

using tombstones_by_channel = std::map<chan_t, tombstones>;

/// Finds the sequence numbers of those expired messages that are listed in the
/// journal of recent messages. A follower can still have a message there
/// although the leader had already moved it to the channel's index.
result<void> match_journal(state_tables& tables, rep_t rep,
                           tombstones_by_channel& all) {
  auto match = [&all](const journal& found) {
    for (const auto& x : found.entries)
      if (auto i = all.find(x.chan_no); i != all.end())
        i->second.match(x.seq, x.pos);
    return result<void>{};
  };
  return tables.each_journal(rep, state_tables::if_corrupt::skip, match);
}

result<void> match_blocks(connection& db, state_tables& tables, rep_t rep,
                          chan_t chan_no, tombstones& to) {
  auto head = tables.head(rep, chan_no);
  if (!head && !is_damage(head.error()))
    return head.error();
  if (head && *head)
    to.match((*head)->last_seq / position_block::capacity, (*head)->open);
  statement rows{db, "SELECT k - ?1, b FROM ix WHERE k >= ?1 AND k < ?2"};
  rows.bind(ix_key(rep, chan_no, 0), ix_key(rep, chan_no + 1, 0));
  return rows.each([&] {
    if (auto block = position_block::decode(rows.blob(1)))
      to.match(static_cast<message_seq>(rows.integer(0)), *block);
  });
}

result<void> count_in_channel(connection& db, state_tables& tables, rep_t rep,
                              chan_t chan_no, tombstones found) {
  TRY(row, tables.channel(rep, chan_no));
  if (!row)
    return {};
  TRY(match_blocks(db, tables, rep, chan_no, found));
  cut_row mark;
  mark.rep = rep;
  keyed_overlay nodes{tables.keyed(), mark};
  expired_seqs expired{nodes, *row};
  for (auto seq : found.seqs)
    TRY(expired.mark(seq, true));
  state_change change;
  nodes.seal(change);
  change.puts.push_back(put_of(*row, chan_key(rep, chan_no), rep));
  return row_writer{db}.write(change);
}

} // namespace

result<tombstone_positions> find_tombstones(connection& db) {
  tombstone_positions res;
  TRY(trimmed, db.number("SELECT count(*) FROM cut WHERE keep_from > 0"));
  TRY(last, trimmed == 0 ? position{0} : last_log_position(db));
  TRY(scan_log_rows(db, 1, last, [&res](position pos, byte_span rec) {
    auto x = command::decode_append(rec);
    if (x && (x->flags & command::append_flags::expired) != 0)
      if (auto head = record::read(rec))
        res[head->rep][x->chan_no].push_back(pos);
    return true;
  }));
  return res;
}

result<void> count_tombstones(connection& db, tombstone_positions all) {
  state_tables tables{db};
  for (auto& [rep, positions] : all) {
    tombstones_by_channel channels;
    for (auto& [chan_no, found] : positions)
      channels[chan_no].positions = std::move(found);
    TRY(match_journal(tables, rep, channels));
    for (auto& [chan_no, found] : channels)
      TRY(count_in_channel(db, tables, rep, chan_no, std::move(found)));
  }
  return {};
}

} // namespace jindou::storage
