// The reads of `channel_overlay` that spare a query of a message's sender.

#include "messages/basics/try.hpp"
#include "storage/state/overlays/channel_overlay.hpp"

#include <array>
#include <span>
#include <string>

namespace jindou::storage {

std::string_view channel_overlay::recent_sender(channel& x, message_seq seq) {
  return newest_senders_.find(x.row.chan_no, seq);
}

result<last_sent> channel_overlay::last_of(channel& x, std::string_view uid) {
  auto& c = static_cast<cached_channel&>(x);
  if (c.senders)
    if (auto* note = c.senders->find(uid))
      return *note == dropped_sender ? last_sent{} : *note;
  TRY(row, stored_sender(c.row.chan_no, uid));
  if (row)
    return *row;
  TRY(seq, last_unnoted(c));
  return last_sent{seq, seq == 0};
}

/// Shape: the sender has no note.
result<std::optional<last_sent>>
channel_overlay::stored_sender(chan_t chan_no, std::string_view uid) {
  const std::array<value, 2> key{chan_key(mark_.rep, chan_no),
                                 std::string{uid}};
  std::optional<last_sent> known;
  const auto found = shared_.rows.find(senders_, key, [&known](auto& row) {
    known = last_sent{static_cast<message_seq>(std::get<std::int64_t>(row[2])),
                      std::get<std::int64_t>(row[3]) != 0};
    return false;
  });
  if (found == row_cache::outcome::visited)
    return known;
  auto res = shared_.tables->last_of(mark_.rep, chan_no, uid);
  TRY(res);
  std::vector<row_values> rows;
  if (const auto& x = *res)
    rows.push_back({key[0], key[1], number(x->seq), number(x->exact ? 1 : 0)});
  shared_.rows.add(senders_, key, rows);
  return res;
}

/// Each change of the table `sender` is in such a step. Until that is durable,
/// the sender's note hides the row, so the old row cannot return to the cache.
state_change channel_overlay::next_compaction_step() {
  auto res = compaction_.next_step();
  for (const auto& x : res.puts)
    if (x.into == table::sender)
      shared_.rows.forget(senders_, std::span{x.columns}.first(2));
  for (const auto& x : res.drops)
    if (x.from == table::sender)
      shared_.rows.forget(senders_, x.key);
  return res;
}

} // namespace jindou::storage
