#include "storage/repair/entry_repair.hpp"

#include "messages/metrics/counter.hpp"
#include "storage/log.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace jindou::storage {

namespace {

/// Ticks between two questions for an entry that nobody has.
constexpr std::uint64_t repair_pause_max = 60;

/// So often it is asked for at every tick: once of each of four other members.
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
      row.due = row.asked = 0; // this one may have it
}

result<void> entry_repair::on_tick() {
  ++ticks_;
  for (auto pos : still_damaged()) {
    auto& row = rows_[pos];
    auto whole = look_at(pos, row);
    if (!whole)
      return whole.error();
    if (!*whole)
      continue;
    if (row.fetched) {
      options_.counters->add(counter::messages_repaired);
      log().info("[message-repaired] store has entry {} of group {} again",
                 row.entry->name.index, row.entry->name.group);
    }
    // Retention may erase the row before a start can find it whole.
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

/// What retention has removed meanwhile must not come back.
std::vector<position> entry_repair::still_damaged() {
  auto res = options_.damage->positions();
  std::erase_if(rows_, [&res](const auto& x) {
    return !std::ranges::binary_search(res, x.first);
  });
  return res;
}

/// Finds out which entry a row is. Returns whether it is whole by now.
result<bool> entry_repair::look_at(position pos, lost_row& row) {
  if (row.due > ticks_ && !row.fetched)
    return false;
  if (!row.entry) {
    auto found = log_.entry_at(pos);
    if (!found)
      return found.error();
    row.entry = *found;
  }
  if (row.entry)
    return log_.is_whole(pos, *row.entry);
  row.due = ticks_ + std::min(++row.asked, repair_pause_max); // awaits a cut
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
  std::optional<entry_name> wanted; // it has given up all but its last question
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
  auto entry = log_.read(name);
  if (!entry)
    return entry.error();
  send(to, {entry->empty() ? missing : found, name, *entry});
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
    state_change change;
    change.what = state_change::kind::note;
    change.drops.push_back({table::log, {number(at->first)}});
    change.puts.push_back({table::log, {number(at->first), std::move(bytes)}});
    options_.write(std::move(change));
    row.fetched = true;
  } else if (row.asked >= quick_questions
             && !std::exchange(row.reported, true)) {
    log().error("[message-not-repaired] no linked member has entry {} of group "
                "{}; a new node cannot follow the log beyond it: give it a "
                "copy (--backup-to here, --restore-from there)",
                x.name.index, x.name.group);
  }
  if (open_ == x.name)
    ask_next();
}

/// What has no credit is dropped: the question comes again.
void entry_repair::send(const peer::link_state& to,
                        const repair_record& x) const {
  auto one = encode_repair(x);
  if (to.open[static_cast<std::size_t>(one.lane)])
    options_.send(
      {{to.node, to.epoch, peer::service::repair, {std::move(one)}}});
}

} // namespace jindou::storage
