#include "storage/chat/users/scans/user_finder.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "messages/tables/feature_rows.hpp"
#include "messages/wire/json/json_text.hpp"
#include "storage/chat/users/scans/removal_step.hpp"
#include "storage/chat/users/scans/user_rows.hpp"

#include <array>
#include <tuple>
#include <utility>

namespace jindou::storage {

namespace {

constexpr auto channel_names_sql
  = "SELECT k, type, id FROM channel WHERE k BETWEEN ? AND ? ORDER BY k";

/// Each returns the rows from a `name_cursor` on, up to the channel ?4. The
/// senders of a channel count as its list 0, so its list 1 is the next channel.
constexpr std::array uid_lists_sql{
  "SELECT k, 0, uid FROM sender WHERE (k, uid) >= (?1 + ?2, ?3) AND k <= ?4 "
  "ORDER BY k, uid",
  "SELECT k, list, uid FROM member WHERE (k, list, uid) >= (?1, ?2, ?3) "
  "AND k <= ?4 ORDER BY k, list, uid"};

/// A seek takes about as long as reading this many rows.
constexpr int rows_before_seek = 4;

} // namespace

user_finder::user_finder(scanned_store& store, group_id group,
                         std::vector<std::string> uids, std::size_t total_max)
    : store_(store),
      scan_(store, group, {}, false),
      uids_(std::move(uids)),
      total_max_(total_max),
      tables_left_(tables_with_users()),
      notes_left_{stream_note_prefix, synced_note_prefix} {
  std::erase_if(tables_left_, [](auto* x) { return is_found_by_key(*x); });
  for (const auto& uid : uids_) {
    by_json_.emplace(wire::json_string(uid), uid);
    by_hash_.emplace(erasure_key(uid), uid);
    found_.try_emplace(uid);
    by_temp_id_.emplace(temp_channel_id({&uid, 1}), uid);
  }
}

bool user_finder::busy() const {
  return !found_.empty() && !tables_left_.empty();
}

result<void> user_finder::step() {
  auto res = scan_.step([this] {
    if (rep_ == 0)
      read_journal();
    if (rep_ != store_.history.checkpoint().rep)
      found_.clear(); // A snapshot has replaced the replica.
    if (!read_names() || !read_notes())
      return;
    while (busy() && !scan_.exhausted() && read_table(*tables_left_.back()))
      tables_left_.pop_back();
  });
  if (!res)
    found_.clear();
  return res;
}

std::optional<user_places>
user_finder::places_of(const std::string& uid) const {
  const auto i = found_.find(uid);
  return i == found_.end() ? std::nullopt : std::optional{i->second};
}

/// Any channel can have messages from before the store recorded senders.
bool user_finder::has_found_nothing(const std::string& uid,
                                    bool first_round) const {
  const auto i = found_.find(uid);
  return i != found_.end() && i->second.size() == 0
         && !(first_round && has_unnoted_);
}

/// This comes first, because compaction moves senders into their table.
void user_finder::read_journal() {
  rep_ = store_.history.checkpoint().rep;
  has_unnoted_ = scan_.or_absent(store_.tables.unnoted_to(rep_)) != 0;
  auto add = [this](const journal& x) {
    for (const auto& sender : x.senders)
      note_channel(sender.uid, sender.chan_no);
    return result<void>{};
  };
  // The scans of the single users then report the error.
  if (!store_.tables.each_journal(rep_, state_tables::if_corrupt::fail, add))
    found_.clear();
}

/// Returns true when all channels, senders and members are read.
bool user_finder::read_names() {
  for (auto& i = name_tables_done_; i <= uid_lists_sql.size(); ++i) {
    if (!(i == 0 ? read_channels() : read_lists(uid_lists_sql[i - 1])))
      return false;
    next_name_ = {};
  }
  return true;
}

/// Returns true at the end of the table.
bool user_finder::read_channels() {
  statement rows{store_.history.db(), channel_names_sql};
  rows.bind(chan_key(rep_, next_name_.chan_no), chan_key(rep_, chan_max));
  while (scan_.or_absent(rows.step())) {
    next_name_.chan_no = static_cast<chan_t>(rows.integer(0) & chan_max);
    if (scan_.exhausted())
      return false;
    const channel_key key{static_cast<std::uint8_t>(rows.integer(1)),
                          std::string{rows.text(2)}};
    for (const auto uid : users_in(key))
      note_channel(uid, next_name_.chan_no);
    scan_.count_next_row();
  }
  return true;
}

/// Returns true at the end of the table. It skips from one wanted user to the
/// next, so a long list costs only a few reads for each of them.
bool user_finder::read_lists(const char* sql) {
  statement rows{store_.history.db(), sql};
  while (!scan_.exhausted()) {
    const auto from = next_name_;
    rows.bind(chan_key(rep_, from.chan_no), from.list,
              std::string_view{from.uid}, chan_key(rep_, chan_max));
    scan_.count_reads(1);
    for (int passed = 0; passed < rows_before_seek && !scan_.exhausted();) {
      if (!scan_.or_absent(rows.step()))
        return true;
      scan_.count_next_row();
      passed = note_listed(rows) ? 0 : passed + 1;
    }
    rows.reset();
  }
  return false;
}

/// Returns false for a row before `next_name_`. Otherwise, it moves that to the
/// first key after the row that can belong to a wanted user.
bool user_finder::note_listed(const statement& row) {
  const auto no = static_cast<chan_t>(row.integer(0) & chan_max);
  const auto list = row.integer(1);
  const auto uid = row.text(2);
  if (std::tie(no, list, uid)
      < std::tie(next_name_.chan_no, next_name_.list, next_name_.uid))
    return false;
  note_channel(uid, no);
  const auto next = found_.upper_bound(uid);
  next_name_ = next == found_.end() ? name_cursor{no, list + 1, {}}
                                    : name_cursor{no, list, next->first};
  return true;
}

/// Returns true when all notes are read.
bool user_finder::read_notes() {
  for (; !notes_left_.empty(); notes_left_.pop_back(), rows_left_.reset()) {
    const auto prefix = notes_left_.back();
    if (!rows_left_)
      rows_left_ = rows_with<control_row>().after(prefix);
    auto is_past = false;
    auto visit = [&](const row_values& row) {
      const std::string_view name = std::get<std::string>(row[0]);
      is_past = !name.starts_with(prefix);
      if (!is_past && prefix == synced_note_prefix)
        note_notes(name.substr(prefix.size()));
      else if (!is_past)
        note_senders(as_text(std::get<byte_vector>(row[1])));
      return !is_past;
    };
    if (!scan_.visit_rows(*rows_left_, visit) && !is_past)
      return false;
  }
  return true;
}

/// No JSON string begins with another one, so only the last one that is not
/// above the rest of the note can begin it.
void user_finder::note_senders(std::string_view note) {
  scan_.count_reads(1);
  for (auto at = note.find(stream_note_sender); at != std::string_view::npos;
       at = note.find(stream_note_sender, at + 1)) {
    const auto rest = note.substr(at + stream_note_sender.size());
    if (auto i = by_json_.upper_bound(rest);
        i != by_json_.begin() && rest.starts_with((--i)->first))
      note_notes(i->second);
  }
}

/// Returns true at the end of the table.
bool user_finder::read_table(const keyed::description& of) {
  if (!rows_left_ || rows_left_->of != &of)
    rows_left_ = row_range{&of};
  return scan_.visit_rows(*rows_left_, [&](const row_values& row) {
    note_row(of, row);
    return true;
  });
}

/// Returns every uid to which the id may refer. `user_scan` and `names_user`
/// decide later whether it does.
std::vector<std::string_view>
user_finder::users_in(const channel_key& x) const {
  std::vector<std::string_view> res{x.id, visitor_of(x.id)};
  if (const auto ends = split_channel_id(without_command_suffix(x.id)))
    res.insert(res.end(), {ends->first, ends->second});
  for (auto [i, end] = by_temp_id_.equal_range(x.id); i != end; ++i)
    res.emplace_back(i->second);
  return res;
}

/// Returns null for another user, and for one who has too many places.
user_places* user_finder::places_for(std::string_view uid) {
  for (; total_ > total_max_ && uids_.size() > 1; uids_.pop_back()) {
    forget(uids_.back());
    postponed_.insert(uids_.back());
  }
  const auto i = found_.find(uid);
  if (i == found_.end())
    return nullptr;
  if (i->second.size() < places_max)
    return &i->second;
  forget(uid);
  return nullptr;
}

void user_finder::forget(std::string_view uid) {
  if (const auto i = found_.find(uid); i != found_.end()) {
    total_ -= i->second.size();
    found_.erase(i);
  }
}

void user_finder::note_notes(std::string_view uid) {
  if (auto* to = places_for(uid);
      to != nullptr && !std::exchange(to->has_notes, true))
    ++total_;
}

void user_finder::note_channel(std::string_view uid, chan_t no) {
  if (auto* to = places_for(uid);
      to != nullptr && to->channels.insert(no).second)
    ++total_;
}

void user_finder::note_row(const keyed::description& of,
                           const row_values& row) {
  std::set<std::string> noted;
  auto note = [&](std::string_view uid) {
    if (auto* to = places_for(uid);
        to != nullptr && noted.emplace(uid).second) {
      const auto key = std::span{row}.first(of.key_columns);
      to->rows.emplace(&of, row_values{key.begin(), key.end()});
      ++total_;
    }
  };
  if (const auto i = by_hash_.find(kept_hash_in(of, row)); i != by_hash_.end())
    note(i->second);
  for (std::size_t i = 0; i < row.size(); ++i) {
    const auto holds = of.columns()[i].holds;
    if (holds == content::channel_id) {
      const auto channel = keyed::channel_in(row, i);
      for (const auto uid : users_in(channel))
        note(uid);
    } else if (keyed::is_name(holds)) {
      note(std::get<std::string>(row[i]));
    }
  }
}

} // namespace jindou::storage
