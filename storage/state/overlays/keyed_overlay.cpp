#include "storage/state/overlays/keyed_overlay.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/try.hpp"
#include "messages/raft/feature_level.hpp"
#include "storage/state/formats/deletion_mark.hpp"
#include "storage/state/formats/rows.hpp"
#include "storage/state/row_journal/row_journal.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace jindou::storage {

namespace {

using row_changes = overlay<row_values, row_values>::map_type;

/// Merges the changes of one range into the rows that come from the disk.
class range_merge {
public:
  range_merge(const row_changes& all, const row_range& range,
              const row_visitor& visit)
      : all_(all),
        range_(range),
        visit_(visit),
        next_(all.lower_bound(range.start)) {
    if (next_ != all.end() && next_->first == range.start)
      hidden_ = &next_->first;
  }

  /// Looks for deletions of a prefix of the start, which sort before the range.
  /// The one with the shortest key hides the most.
  void find_earlier_deletions() {
    for (auto key = range_.start; !key.empty();) {
      key.pop_back();
      if (auto i = all_.find(key); i != all_.end())
        hidden_ = &i->first;
    }
  }

  bool hides_all_stored_rows() const {
    return hidden_ != nullptr && hidden_->size() <= range_.fixed;
  }

  /// Visits the changes up to a row from the disk, and then that row. Returns
  /// false if the visitor has ended the scan.
  bool add_stored(row_values& row) {
    while (has_next() && next_->first <= row)
      add_next();
    if (wanted_ && !is_hidden(row))
      wanted_ = visit_(row);
    return wanted_;
  }

  void add_remaining_changes() {
    while (has_next())
      add_next();
  }

private:
  bool has_next() const {
    return wanted_ && next_ != all_.end()
           && keyed::starts_with(next_->first, range_.prefix());
  }

  bool is_hidden(const row_values& x) const {
    return hidden_ != nullptr && keyed::starts_with(x, *hidden_);
  }

  void add_next() {
    const auto& [key, change] = *next_++;
    if (!is_hidden(key))
      hidden_ = &key;
    if (change.row && range_.selects(*change.row)) {
      auto copy = *change.row;
      wanted_ = visit_(copy);
    }
  }

  const row_changes& all_;
  const row_range& range_;
  const row_visitor& visit_;
  row_changes::const_iterator next_;
  /// The rows on disk that begin with this key are out of date.
  const row_values* hidden_ = nullptr;
  bool wanted_ = true;
};

/// Reads the first five columns of a revision, without copying its record.
revision_key revision_key_in(const row_values& row) {
  auto at = [&row](std::size_t i) {
    return static_cast<std::uint64_t>(std::get<std::int64_t>(row[i]));
  };
  return {static_cast<chan_t>(at(0)), at(1), at(2), at(3), at(4) != 0};
}

} // namespace

/// Rows of earlier versions can contain level 0.
bool keyed_overlay::has_table(const keyed::declaration& x) const {
  return std::max(mark_.feature_level, first_feature_level) >= x.level;
}

result<void> keyed_overlay::scan(const row_range& x, const row_visitor& visit) {
  if (cache_ != nullptr && x.fixed != 0 && has_table(*x.of)) {
    const auto served = scan_cached(x, visit);
    if (served && *served)
      return {};
    // The corrupt page may hold only rows of the prefix that `x` does not need.
    if (!served && !is_malformed_page(served.error()))
      return served.error();
  }
  return scan_uncached(x, visit);
}

/// Returns false, and visits nothing, if the rows of the range's prefix are too
/// large for the cache.
result<bool> keyed_overlay::scan_cached(const row_range& x,
                                        const row_visitor& visit) {
  auto& in = cached_[x.of->id];
  if (in.number == 0)
    in.number = cache_->new_table();
  const row_visitor select = [&x, &visit](row_values& row) {
    const auto is_before = x.start.size() > x.fixed && row < x.start;
    return is_before || !x.selects(row) || visit(row);
  };
  const auto prefix = x.prefix();
  if (const auto found = cache_->find(in.number, prefix, select);
      found != row_cache::outcome::unknown)
    return found == row_cache::outcome::visited;
  std::vector<row_values> rows;
  std::size_t bytes = 0;
  const row_range all{x.of, {prefix.begin(), prefix.end()}, x.fixed};
  TRY(scan_uncached(all, [&](row_values& row) {
    bytes += row_cache::bytes_of(row, x.fixed);
    rows.push_back(std::move(row));
    return bytes <= row_cache::rows_bytes_max;
  }));
  in.prefix_sizes |= 1U << x.fixed;
  cache_->add(in.number, prefix, rows);
  if (bytes > row_cache::rows_bytes_max)
    return false;
  for (auto& row : rows)
    if (!select(row))
      break;
  return true;
}

/// `now` has the new row with that key, or nothing if the row is deleted.
void keyed_overlay::update_cache(const keyed::description& of,
                                 row_cache::key_values key,
                                 row_cache::row_list now) {
  if (of.id == table::control)
    std::erase_if(control_kinds_, [key](const auto& x) {
      return key.empty() || std::get<std::string>(key[0]).starts_with(x.first);
    });
  if (of.id == table::revision && cache_ != nullptr)
    cache_->forget(revised_, key.first(1));
  const auto in = cached_.find(of.id);
  if (in == cached_.end())
    return;
  if (key.size() < of.key_columns) {
    cached_.erase(in); // The cache cannot list the keys with a prefix.
    return;
  }
  const auto [number, sizes] = in->second;
  if ((sizes & (1U << key.size())) != 0)
    cache_->update(number, key, now);
  for (std::size_t n = 1; n < key.size(); ++n)
    if ((sizes & (1U << n)) != 0)
      cache_->forget(number, key.first(n));
}

result<bool> keyed_overlay::may_have_controls(std::string_view prefix) {
  const auto slash = prefix.find('/');
  if (cache_ == nullptr || slash == std::string_view::npos)
    return true;
  const auto kind = prefix.substr(0, slash + 1);
  if (const auto known = control_kinds_.find(kind);
      known != control_kinds_.end())
    return known->second;
  TRY(first, list(rows_with<control_row>().from(kind), 1));
  const auto res = !first.empty() && first.front().name.starts_with(kind);
  control_kinds_.emplace(kind, res);
  return res;
}

bool keyed_overlay::uses_journal(const keyed::description& x) const {
  return journal_ != nullptr && journal_->takes(x);
}

result<void> keyed_overlay::scan_durable(const row_range& x,
                                         const row_visitor& visit) {
  return uses_journal(*x.of) ? journal_->scan(*stored_, x, visit)
                             : stored_->scan(mark_.rep, x, visit);
}

result<void> keyed_overlay::scan_uncached(const row_range& x,
                                          const row_visitor& visit) {
  const auto is_on_disk = has_table(*x.of);
  const auto changed = changed_.find(x.of->id);
  if (changed == changed_.end())
    return is_on_disk ? scan_durable(x, visit) : result<void>{};
  range_merge merge{changed->second.changes(), x, visit};
  if (changed->second.has_dropped_prefix)
    merge.find_earlier_deletions();
  if (is_on_disk && !merge.hides_all_stored_rows()) {
    auto add = [&merge](row_values& row) { return merge.add_stored(row); };
    TRY(scan_durable(x, add));
  }
  merge.add_remaining_changes();
  return {};
}

keyed_overlay::changed_table&
keyed_overlay::changes_of(const keyed::description& x) {
  JINDOU_ASSERT(has_table(x));
  auto& res = changed_[x.id];
  res.of = &x;
  return res;
}

void keyed_overlay::put_values(const keyed::description& into, row_values row) {
  if (into.id == table::revision)
    open_bytes_ += std::get<byte_vector>(row.back()).size();
  if (into.id == table::control
      && std::get<std::string>(row[0]) == deletion_mark_name)
    has_open_deletion_mark_ = true;
  if (const auto id = into.first_with(keyed::content::channel_id);
      on_change_ && id < into.column_count)
    on_change_(static_cast<std::uint8_t>(std::get<std::int64_t>(row[id - 1])),
               std::get<std::string>(row[id]));
  const auto key = std::span{row}.first(into.key_columns);
  const row_values own_key{key.begin(), key.end()};
  update_cache(into, key, {&row, 1});
  changes_of(into).set(own_key, std::move(row));
}

void keyed_overlay::drop_values(const keyed::description& from,
                                row_values prefix) {
  auto& in = changes_of(from);
  const auto first = in.changes().lower_bound(prefix);
  const auto last = std::find_if(first, in.changes().end(), [&](const auto& x) {
    return !keyed::starts_with(x.first, prefix);
  });
  in.forget(first, last);
  in.set(prefix, std::nullopt);
  if (prefix.size() < from.key_columns)
    in.has_dropped_prefix = true;
  update_cache(from, prefix, {});
}

/// Each page of history asks for revisions, and most channels have none.
result<bool> keyed_overlay::may_have_revisions(chan_t chan_no) {
  const std::array<value, 1> key{number(chan_no)};
  auto res = false;
  const auto see = [&res](row_values&) { return res = true; };
  if (cache_->find(revised_, key, see) == row_cache::outcome::visited)
    return res;
  TRY(first, read_revisions({.chan_no = chan_no, .limit = 1}));
  cache_->add(revised_, key, std::vector<row_values>(first.size(), {key[0]}));
  return !first.empty();
}

result<std::vector<revision_key>>
keyed_overlay::revisions(const revision_range& x) {
  if (!has_table(revision_row::declared))
    return std::vector<revision_key>{};
  // After an error, the range itself may still be readable.
  if (cache_ != nullptr && x.of_one_channel())
    if (const auto any = may_have_revisions(x.chan_no); any && !*any)
      return std::vector<revision_key>{};
  return read_revisions(x);
}

result<std::vector<revision_key>>
keyed_overlay::read_revisions(const revision_range& x) {
  const auto changed = changed_.find(table::revision);
  if (changed == changed_.end())
    return stored_->revisions(mark_.rep, x);
  const auto& changes = changed->second.changes();
  auto first = changes.begin();
  auto last = changes.end();
  if (x.of_one_channel()) {
    first = changes.lower_bound(row_values{number(x.chan_no)});
    last = changes.lower_bound(row_values{number(x.chan_no) + 1});
  }
  // Each change in memory can replace one row of the table.
  auto wider = x;
  wider.limit += static_cast<std::uint64_t>(std::distance(first, last));
  auto res = stored_->revisions(mark_.rep, wider);
  TRY(res);
  std::erase_if(*res, [&](const revision_key& key) {
    return changes.contains(row_values{number(key.chan_no), number(key.seq)});
  });
  for (; first != last; ++first)
    if (const auto& row = first->second.row)
      if (auto key = revision_key_in(*row); x.contains(key))
        res->push_back(key);
  x.arrange(*res);
  return res;
}

std::size_t keyed_overlay::open() const {
  auto res = open_bytes_ / bytes_per_row;
  for (const auto& [id, x] : changed_)
    res += x.open();
  return res;
}

void keyed_overlay::seal(state_change& to) {
  for (auto& entry : changed_) {
    const auto& of = *entry.second.of;
    const auto is_appended = uses_journal(of);
    entry.second.seal([&](const row_values& key, const auto& row) {
      if (is_appended)
        return journal_->add(of, row ? *row : key);
      if (row)
        return to.puts.push_back({of.id, stored_columns(of, mark_.rep, *row)});
      to.drops.push_back({of.id, stored_columns(of, mark_.rep, key)});
      to.erases = to.erases || of.has(keyed::content::user_text);
    });
  }
  open_bytes_ = 0;
  // The rows that such an entry has dropped or replaced must leave both files.
  if (std::exchange(has_open_deletion_mark_, false))
    to.erases = true;
}

void keyed_overlay::done() {
  for (auto i = changed_.begin(); i != changed_.end();) {
    i->second.done();
    i = i->second.changes().empty() ? changed_.erase(i) : std::next(i);
  }
}

} // namespace jindou::storage
