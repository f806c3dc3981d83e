#include "storage/state/row_journal/row_layer.hpp"

#include "messages/basics/try.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

namespace jindou::storage {

namespace {

using entry_span = std::span<const row_entry>;

/// What a run takes besides its bytes: its vector, and the allocator's part.
constexpr std::size_t run_overhead_bytes = 64;

constexpr std::size_t typical_key_bytes_max = 128;

/// Returns true if `x` deletes all rows with a prefix, and not one row.
bool drops_prefix(const row_entry& x) {
  if (!x.is_drop())
    return false;
  row_values key;
  const auto& of = read_row_entry(x, key);
  return key.size() < of.key_columns;
}

entry_span entries_from(entry_span all, std::string_view key) {
  return {std::ranges::lower_bound(all, key, {}, &row_entry::key), all.end()};
}

/// Counts the entries before `key`. It is fast if they are few.
std::size_t count_entries_before(entry_span all, std::string_view key) {
  std::size_t end = 1;
  while (end <= all.size() && all[end - 1].key() < key)
    end *= 2;
  const auto last = std::min(end - 1, all.size());
  return last - entries_from(all.first(last).subspan(end / 2), key).size();
}

std::vector<row_entry> merged_entries(entry_span older, entry_span newer) {
  std::vector<row_entry> res;
  res.reserve(older.size() + newer.size());
  for (const auto& x : newer) {
    const auto before = older.first(count_entries_before(older, x.key()));
    res.insert(res.end(), before.begin(), before.end());
    older = older.subspan(before.size());
    while (!older.empty() && older.front().key().starts_with(x.key()))
      older = older.subspan(1);
    res.push_back(x);
  }
  res.insert(res.end(), older.begin(), older.end());
  return res;
}

/// Merges neighbours, so a start copies each entry only a few times.
/// Shape: `all` is not empty.
std::vector<row_entry> merged_runs(std::span<std::vector<row_entry>> all) {
  if (all.size() == 1)
    return std::move(all.front());
  const auto half = all.size() / 2;
  return merged_entries(merged_runs(all.first(half)),
                        merged_runs(all.subspan(half)));
}

/// Merges the entries of one range into the older rows.
class layer_merge {
public:
  layer_merge(entry_span all, const row_range& range, const row_visitor& visit)
      : range_(range), visit_(visit) {
    key_.reserve(typical_key_bytes_max);
    prefix_size_ = key_of(range.prefix()).size();
    const auto start = key_of(range.start);
    const auto from = entries_from(all, start);
    const auto first = from.empty() ? std::string_view{} : from.front().key();
    if (!first.starts_with(start.substr(0, prefix_size_)))
      return;
    left_ = from;
    prefix_ = first.substr(0, prefix_size_);
    if (first == start)
      hidden_ = first;
  }

  /// Looks for deletions of a prefix of the start, which sort before the range.
  /// The one with the shortest key hides the most.
  void find_earlier_deletions(entry_span all) {
    for (auto n = range_.start.size(); n > 0; --n) {
      const auto key = key_of(std::span{range_.start}.first(n - 1));
      if (const auto from = entries_from(all, key);
          !from.empty() && from.front().key() == key)
        hidden_ = from.front().key();
    }
  }

  bool changes_nothing() const {
    return hidden_.empty() && left_.empty();
  }

  bool hides_all_older_rows() const {
    return !hidden_.empty() && hidden_.size() <= prefix_size_;
  }

  /// Visits the entries up to an older row, and then that row. Returns false if
  /// the visitor has ended the scan.
  bool add_older(row_values& row) {
    const auto key = key_of(std::span{row}.first(range_.of->key_columns));
    while (has_next() && left_.front().key() <= key)
      add_next();
    if (wanted_ && !is_hidden(key))
      wanted_ = visit_(row);
    return wanted_;
  }

  void add_remaining_entries() {
    while (has_next())
      add_next();
  }

private:
  /// The result is valid until the next call.
  std::string_view key_of(std::span<const keyed::value> columns) {
    key_.clear();
    append_entry_key(key_, range_.of->id, columns);
    return as_text(key_);
  }

  bool has_next() const {
    return wanted_ && !left_.empty()
           && left_.front().key().starts_with(prefix_);
  }

  bool is_hidden(std::string_view key) const {
    return !hidden_.empty() && key.starts_with(hidden_);
  }

  void add_next() {
    const auto& x = left_.front();
    left_ = left_.subspan(1);
    if (!is_hidden(x.key()))
      hidden_ = x.key();
    if (x.is_drop())
      return;
    read_row_entry(x, row_);
    if (range_.selects(row_))
      wanted_ = visit_(row_);
  }

  const row_range& range_;
  const row_visitor& visit_;
  byte_vector key_;
  row_values row_;
  /// Empty if the range has no entry.
  entry_span left_;
  std::string_view prefix_;
  std::size_t prefix_size_ = 0;
  /// The older rows that begin with this key are out of date.
  std::string_view hidden_;
  bool wanted_ = true;
};

} // namespace

result<void> row_layer::add(std::vector<byte_vector> runs) {
  std::vector<std::vector<row_entry>> lists;
  for (const auto& run : runs) {
    TRY(entries, entries_of_run(run));
    lists.push_back(std::move(entries));
  }
  if (lists.empty())
    return {};
  for (const auto& list : lists) {
    has_drops_ = has_drops_ || std::ranges::any_of(list, &row_entry::is_drop);
    has_prefix_drops_
      = has_prefix_drops_ || std::ranges::any_of(list, drops_prefix);
  }
  index_ = merged_entries(index_, merged_runs(lists));
  for (auto& run : runs) {
    run_bytes_ += run.capacity() + run_overhead_bytes;
    runs_.push_back(std::move(run));
  }
  return {};
}

result<void> row_layer::scan(const row_range& x, const older_rows& older,
                             const row_visitor& visit) const {
  if (empty())
    return older(visit);
  layer_merge merge{index_, x, visit};
  if (has_prefix_drops_)
    merge.find_earlier_deletions(index_);
  if (merge.changes_nothing())
    return older(visit);
  if (!merge.hides_all_older_rows())
    TRY(older([&merge](row_values& row) { return merge.add_older(row); }));
  merge.add_remaining_entries();
  return {};
}

} // namespace jindou::storage
