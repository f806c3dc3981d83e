#include "storage/chat/search/index_scan.hpp"

#include "storage/chat/search/index_tables.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

/// The scan checks its deadline after about this many bytes of text. A text
/// counts once for each term.
constexpr std::size_t scanned_bytes_per_check = 32 << 10;
constexpr std::size_t scanned_bytes_per_row = 64;

class index_scan {
public:
  index_scan(index_file& file, const text_query& query, std::uint64_t now,
             scan_progress& progress, const std::function<bool()>& must_end)
      : file_(file),
        query_(query),
        now_(now),
        at_(progress),
        must_end_(must_end) {
    // nop
  }

  /// Scans the rest of the current channel. Returns false if it has ended
  /// early.
  bool scan() {
    const auto& [key, after] = query_.channels[at_.channel];
    std::int64_t no = 0;
    message_seq hidden_to = 0;
    file_.each(channel_.bind(as_bytes(key.id), key.type), [&] {
      no = channel_.integer(0);
      hidden_to = static_cast<message_seq>(channel_.integer(1));
    });
    auto passed = std::min<message_seq>(std::max(after, hidden_to), UINT32_MAX);
    rows_.bind(index_id(no, passed), index_id(no, at_.last_seq));
    for (auto more = rows_.step();; more = rows_.step()) {
      if (!more)
        file_.check(more.error());
      if (!more || !*more)
        return true;
      const auto seq = static_cast<std::uint32_t>(number(id));
      const auto found = matches(seq);
      if (!found)
        return false;
      at_.last_seq = seq - 1;
      if (*found)
        add({number(time), at_.channel, seq});
      if (pauses_after(scanned_bytes_per_row + text_bytes_))
        return false;
    }
  }

  text_hits finish() {
    std::ranges::sort_heap(at_.newest, std::greater{});
    text_hits res;
    res.total = at_.total;
    for (auto i = query_.skip; i < at_.newest.size(); ++i)
      res.page.push_back({at_.newest[i].channel, at_.newest[i].seq});
    return res;
  }

private:
  enum column : int { id, time, expires, text, type, sender, topic };

  std::uint64_t number(column x) const {
    return static_cast<std::uint64_t>(rows_.integer(x));
  }

  /// Each column costs time, so it reads only those that the query needs.
  std::string rows_sql() const {
    return std::string{"SELECT id, time, expires, "}
           + (query_.terms.empty() ? "0" : "text")
           + (query_.types.empty() && sender_ == 0 && topic_ == 0
                ? ""
                : ", type, sender, topic")
           + " FROM message WHERE id > ? AND id <= ? ORDER BY id DESC";
  }

  bool pauses_after(std::size_t bytes) {
    bytes_ += bytes;
    if (bytes_ < scanned_bytes_per_check)
      return false;
    bytes_ = 0;
    return must_end_();
  }

  /// Returns nothing at a pause. Many terms in a long text take milliseconds.
  std::optional<bool> matches(std::uint32_t seq) {
    if (std::exchange(at_.paused_seq, 0) != seq)
      at_.next_term = {};
    text_bytes_ = 0;
    if ((sender_ != 0 && number(sender) != sender_)
        || (topic_ != 0 && number(topic) != topic_)
        || (!query_.types.empty()
            && !std::ranges::binary_search(query_.types, rows_.integer(type))))
      return false;
    if (!query_.terms.empty()) {
      auto all = as_text(rows_.blob(text));
      text_bytes_ = all.size();
      const auto found = text_matches(all, query_.terms, at_.next_term, [this] {
        return pauses_after(text_bytes_);
      });
      if (!found)
        at_.paused_seq = seq;
      if (!found || !*found)
        return found;
    }
    auto sent = number(time);
    auto end = number(expires);
    return sent >= query_.first_time && sent <= query_.last_time
           && (end == 0 || end > now_);
  }

  void add(const ranked_hit& x) {
    ++at_.total;
    if (at_.newest.size() >= query_.skip + query_.limit) {
      if (at_.newest.empty() || x < at_.newest.front())
        return;
      std::ranges::pop_heap(at_.newest, std::greater{});
      at_.newest.pop_back();
    }
    at_.newest.push_back(x);
    std::ranges::push_heap(at_.newest, std::greater{});
  }

  index_file& file_;
  const text_query& query_;
  std::uint64_t now_;
  scan_progress& at_;
  const std::function<bool()>& must_end_;
  std::uint64_t sender_ = name_digest(query_.from_uid);
  std::uint64_t topic_ = name_digest(query_.topic);
  statement channel_{
    file_.db(),
    "SELECT no, hidden_to FROM channel WHERE name = ? AND type = ?"};
  statement rows_{file_.db(), rows_sql()};
  std::size_t text_bytes_ = 0; // of the current row
  std::size_t bytes_ = 0;
};

} // namespace

std::optional<text_hits> scan_index(index_file& file, const text_query& query,
                                    std::uint64_t now, scan_progress& progress,
                                    const std::function<bool()>& must_end) {
  index_scan all{file, query, now, progress, must_end};
  while (progress.channel < query.channels.size() && !file.failure()) {
    if (must_end() || !all.scan())
      return std::nullopt;
    ++progress.channel;
    progress.last_seq = UINT32_MAX;
    progress.paused_seq = 0;
  }
  return all.finish();
}

} // namespace jindou::storage
