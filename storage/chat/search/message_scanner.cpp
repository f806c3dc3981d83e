#include "storage/chat/search/message_scanner.hpp"

#include "messages/basics/id_generator.hpp"
#include "messages/basics/try.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "storage/log/log_scan.hpp"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

/// A slice is one read transaction. These limits keep it at a few milliseconds,
/// so that no WAL checkpoint waits for it.
constexpr position slice_rows_max = 2'048;
constexpr std::size_t slice_bytes_max = 8 << 20;
constexpr std::size_t slice_revisions_max = 256;

/// The groups share the log, so its times are only roughly in order. The row of
/// an id is expected within this many positions of the row with its time.
constexpr position id_distance_max = 16'384;

class message_scanner {
public:
  message_scanner(connection& db, const message_scan& x,
                  const std::function<bool()>& has_time)
      : db_(db), wanted_(x), has_time_(has_time), at_(x.from) {
    // nop
  }

  result<message_scan_page> run() && {
    TRY(first, db_.number("SELECT coalesce(min(pos), 1) FROM log"));
    TRY(last, last_log_position(db_));
    first_ = static_cast<position>(first);
    end_ = last + 1;
    at_.below = std::min(at_.below, end_);
    if (wanted_.id != 0 && at_ == message_scan_cursor{})
      TRY(try_time_of_id());
    for (auto more = true; more && !is_complete() && !is_full();
         more = has_time_())
      TRY(at_.below == 0 ? read_revisions() : read_log());
    note_progress();
    return std::move(page_);
  }

private:
  struct hit {
    position pos = 0;
    message_candidate entry;
    std::uint64_t log_time = 0;
    bool by_id = false;
  };

  struct slice {
    std::vector<hit> hits;
    std::uint64_t oldest_ms = 0;
    /// The first position that was not read.
    position end = 0;
  };

  void note_progress() {
    if (!is_complete())
      page_.next = at_;
    if (at_.below != 0)
      page_.progress = is_complete() ? 1
                                     : static_cast<double>(end_ - at_.below)
                                         / static_cast<double>(end_ - first_);
  }

  bool is_complete() const {
    return at_.below != 0 && at_.below <= first_;
  }

  bool is_full() const {
    return has_id_ || page_.candidates.size() >= wanted_.candidates_max;
  }

  /// Verifies the checksum only of a record that matches.
  std::optional<hit> match(position pos, byte_span rec) {
    ++page_.rows_read;
    const auto x = command::decode_append(rec);
    const auto by_id = x && wanted_.id != 0 && x->message_id == wanted_.id;
    if (!by_id && (!x || x->client_msg_no != wanted_.number))
      return std::nullopt;
    const auto head = record::read(rec);
    if (!head)
      return std::nullopt;
    return hit{pos, {head->group, head->index}, head->log_time, by_id};
  }

  void add(const hit& x) {
    has_id_ = has_id_ || x.by_id;
    if (std::ranges::count(page_.candidates, x.entry) == 0)
      page_.candidates.push_back(x.entry);
  }

  /// Reads upwards, which lets the operating system read ahead. It stops before
  /// `end` if the rows are large.
  result<slice> read_slice(position first, position end) {
    slice res;
    std::size_t bytes = 0;
    TRY(next,
        scan_log_rows(db_, first, end - 1, [&](position pos, byte_span rec) {
          if (res.oldest_ms == 0 && record::has_head(rec))
            res.oldest_ms = record::peek(rec).log_time;
          if (const auto x = match(pos, rec))
            res.hits.push_back(*x);
          bytes += rec.size();
          return bytes < slice_bytes_max;
        }));
    res.end = next;
    return res;
  }

  result<void> read_log() {
    const auto first = at_.below - std::min(rows_, at_.below - first_);
    TRY(part, read_slice(first, at_.below));
    if (part.end < at_.below) {
      // The newest rows are missing. A single row always fits.
      rows_ = std::max<position>(1, (part.end - first) / 2);
      return read_log();
    }
    for (; !part.hits.empty(); part.hits.pop_back()) {
      const auto& x = part.hits.back();
      add(x);
      if (is_full()) {
        at_.below = x.pos;
        page_.reached_ms = x.log_time;
        return {};
      }
    }
    at_.below = first;
    rows_ = std::min(rows_ + 1 + (rows_ / 8), slice_rows_max);
    if (part.oldest_ms != 0)
      page_.reached_ms = part.oldest_ms;
    return {};
  }

  /// Returns the first position whose log time is not before `ms`.
  result<position> position_at(std::uint64_t ms) {
    auto low = first_;
    for (auto high = end_; low < high;) {
      const auto middle = low + ((high - low) / 2);
      auto earlier = false;
      TRY(next,
          scan_log_rows(db_, middle, high - 1, [&](position, byte_span rec) {
            earlier = !record::has_head(rec) || record::peek(rec).log_time < ms;
            return false;
          }));
      if (earlier)
        low = next;
      else
        high = middle;
    }
    return low;
  }

  /// An id contains the time of its log entry. This shortcut misses imported
  /// messages, and can miss rows that came with a snapshot.
  result<void> try_time_of_id() {
    at_.seq = 1; // This is before all revisions. No later page tries again.
    TRY(middle, position_at(static_cast<std::uint64_t>(
                  id_generator::milliseconds_of(wanted_.id))));
    // The rows after `middle` come first, because they are more likely.
    const auto before = middle - std::min(middle, id_distance_max);
    TRY(find_id_in(middle, middle + id_distance_max));
    return find_id_in(before, middle);
  }

  result<void> find_id_in(position first, position end) {
    while (first < end && !has_id_ && has_time_()) {
      TRY(part, read_slice(first, std::min(end, first + slice_rows_max)));
      for (const auto& x : part.hits)
        if (x.by_id && !is_full())
          add(x);
      first = part.end;
    }
    return {};
  }

  result<void> read_revisions() {
    // A store of format 6 has no such table.
    TRY(
      exists,
      db_.number("SELECT count(*) FROM sqlite_schema WHERE name = 'revision'"));
    auto more = exists != 0 ? read_some_revisions() : false;
    if (!more && !is_malformed_page(more.error()))
      return more.error();
    if (!more || !*more)
      at_ = {end_};
    return {};
  }

  /// Returns false after the last revision.
  result<bool> read_some_revisions() {
    statement rows{db_, "SELECT k, seq, entry, deleted, rec, (SELECT grp FROM "
                        "replica WHERE rep = k >> 26) FROM revision WHERE (k, "
                        "seq) > (?, ?) ORDER BY k, seq"};
    rows.bind(at_.channel, at_.seq);
    auto number_in = [&](int column) {
      return static_cast<std::uint64_t>(rows.integer(column));
    };
    for (std::size_t n = 0, bytes = 0;
         n < slice_revisions_max && bytes < slice_bytes_max && !is_full();
         ++n) {
      TRY(more, rows.step());
      if (!more)
        return false;
      at_ = {0, number_in(0), number_in(1)};
      // A tombstone has the id of its message, but no client message number.
      const auto rec
        = number_in(3) == 0 || wanted_.id != 0 ? rows.blob(4) : byte_span{};
      bytes += rec.size();
      if (auto x = match(0, rec)) {
        x->entry = {static_cast<group_id>(number_in(5)), number_in(2)};
        add(*x);
      }
    }
    return true;
  }

  connection& db_;
  const message_scan& wanted_;
  const std::function<bool()>& has_time_;
  message_scan_cursor at_;
  message_scan_page page_;
  position first_ = 0;
  position end_ = 0;
  /// The size of the next slice of the log.
  position rows_ = slice_rows_max;
  bool has_id_ = false;
};

} // namespace

result<message_scan_page> scan_messages(connection& db, const message_scan& x,
                                        const std::function<bool()>& has_time) {
  return message_scanner{db, x, has_time}.run();
}

} // namespace jindou::storage
