#include "storage/repair/entry_repair.hpp"

#include "messages/basics/try.hpp"
#include "messages/metrics/counter.hpp"
#include "storage/log.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace jindou::storage {

namespace {

/// The maximum number of ticks between two requests for an entry that no member
/// could supply.
constexpr std::uint64_t repair_pause_max = 60;

/// The number of requests for an entry that are sent one tick apart before the
/// back-off starts. That is one request for each other member of a five-node
/// cluster.
constexpr std::uint64_t quick_questions = 4;

} // namespace

entry_repair::entry_repair(connection db, repair_options options)
    : log_(std::move(db)), options_(std::move(options)) {
  // nop
}

void entry_repair::on_link(const peer::link_state& x) {
  if (!x.up)
    links_.erase(x.node);
  else if (links_.insert_or_assign(x.node, x).second)
    for (auto& [pos, row] : rows_)
      // The newly connected member may have the entry, so reset the back-off.
      row.due = row.asked = 0;
}

result<void> entry_repair::on_tick() {
  ++ticks_;
  for (auto pos : still_damaged()) {
    auto& row = rows_[pos];
    TRY(whole, look_at(pos, row));
    if (!whole)
      continue;
    if (row.fetched && !row.released) {
      options_.counters->add(counter::messages_repaired);
      log().info("[message-repaired] replaced the corrupt log entry {} of "
                 "group {} with a copy from another member",
                 row.entry->name.index, row.entry->name.group);
    }
    // Delete the stored record that marks this row as corrupt. The next start
    // would also delete it, but only if the repaired row still exists then.
    state_change note;
    note.what = state_change::kind::note;
    note.drops.push_back(
      {table::store_meta, {name_of({table::log, number(pos), {}})}});
    options_.write(std::move(note));
    options_.damage->forget(pos);
    rows_.erase(pos);
  }
  ask_next();
  return {};
}

/// Returns the positions of the corrupt log rows and stops tracking all other
/// rows. This prevents a repair from restoring a row that retention has
/// removed.
std::vector<position> entry_repair::still_damaged() {
  auto res = options_.damage->positions();
  std::erase_if(rows_, [&res](const auto& x) {
    return !std::ranges::binary_search(res, x.first);
  });
  return res;
}

/// Identifies the log entry that belongs at `pos`. Returns true if the row is
/// intact now, or is no longer needed.
result<bool> entry_repair::look_at(position pos, lost_row& row) {
  if (row.released)
    return true;
  if (row.due > ticks_ && !row.fetched)
    return false;
  if (!row.entry) {
    TRY(found, log_.entry_at(pos));
    row.entry = found;
  }
  if (row.entry)
    return log_.is_whole(pos, *row.entry);
  // The entry can be identified only after a state checkpoint includes it, so
  // try again later.
  row.due = ticks_ + std::min(++row.asked, repair_pause_max);
  return false;
}

void entry_repair::ask_next() {
  open_.reset();
  auto next = std::ranges::find_if(rows_, [this](const auto& x) {
    return x.second.entry && !x.second.fetched && x.second.due <= ticks_;
  });
  if (next == rows_.end() || links_.empty())
    return;
  auto& row = next->second;
  auto whom = static_cast<std::ptrdiff_t>(row.asked++ % links_.size());
  row.due
    = ticks_
      + (row.asked < quick_questions ? 1
                                     : std::min(row.asked, repair_pause_max));
  open_ = row.entry->name;
  send(std::next(links_.begin(), whom)->second,
       {repair_record::kind::wanted, *open_});
}

result<void> entry_repair::on_batch(const peer::batch& x) {
  auto from = links_.find(x.node);
  if (from == links_.end() || from->second.epoch != x.epoch)
    return {};
  // Only the last request in the batch gets a response, because the peer has
  // abandoned the earlier ones.
  std::optional<entry_name> wanted;
  for (const auto& one : x.records) {
    auto said = decode_repair(one.kind, one.body.span());
    if (said && said->what == repair_record::kind::wanted)
      wanted = said->name;
    else if (said)
      on_answer(*said);
  }
  return wanted ? answer(from->second, *wanted) : result<void>{};
}

result<void> entry_repair::answer(const peer::link_state& to, entry_name name) {
  using enum repair_record::kind;
  TRY(entry, log_.read(name));
  send(to, {entry.empty() ? missing : found, name, entry});
  return {};
}

void entry_repair::on_answer(const repair_record& x) {
  still_damaged();
  auto at = std::ranges::find_if(rows_, [&x](const auto& y) {
    return y.second.entry && y.second.entry->name == x.name;
  });
  if (at == rows_.end() || at->second.fetched)
    return;
  auto& row = at->second;
  if (x.what == repair_record::kind::found) {
    byte_vector bytes{x.entry.begin(), x.entry.end()};
    record::stamp_rep(bytes, row.entry->rep);
    // The log writer checks this again, and then skips the change.
    auto released = log_.is_released(at->first, bytes);
    row.released = released && *released;
    state_change change;
    change.what = state_change::kind::note;
    change.drops.push_back({table::log, {number(at->first)}});
    change.puts.push_back({table::log, {number(at->first), std::move(bytes)}});
    options_.write(std::move(change));
    row.fetched = true;
  } else if (row.asked
               >= std::max<std::uint64_t>(quick_questions, links_.size())
             && !std::exchange(row.reported, true)) {
    log().error(
      "[message-not-repaired] cannot repair log entry {} of group {} because "
      "no connected member has it. A new node cannot replicate the log past "
      "this entry. Start a new node from a backup (--backup-to on this node, "
      "--restore-from on the new one).",
      x.name.index, x.name.group);
  }
  if (open_ == x.name)
    ask_next();
}

/// Sends a record to a peer, or drops it if flow control has paused the
/// connection. Dropping is safe because requests are retried.
void entry_repair::send(const peer::link_state& to,
                        const repair_record& x) const {
  auto one = encode_repair(x);
  if (to.open[static_cast<std::size_t>(one.lane)])
    options_.send(
      {{to.node, to.epoch, peer::service::repair, {std::move(one)}}});
}

} // namespace jindou::storage
