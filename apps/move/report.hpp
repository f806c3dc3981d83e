#pragma once

#include <array>
#include <atomic>
#include <cstdint>
#include <map>
#include <mutex>
#include <set>
#include <string>

namespace jindou::moving {

/// The kinds of data that the report counts, in the order of its rows.
enum class subject : std::uint8_t {
  channels,
  messages,
  tokens,
  records,
  subscribers,
  denied,
  allowed,
  accounts,
  conversations,
};

/// One row of the report: the number of items in v2 (`old`), the number in
/// jindou (`here`), and the number that this run has written.
struct tally {
  std::uint64_t old = 0;
  std::uint64_t here = 0;
  std::uint64_t written = 0;
};

/// Collects the totals, notes and errors of one run. It is thread-safe.
class report {
public:
  void count(subject what, const tally& x);
  tally counted(subject what) const;

  /// Records a `note:` line about data that v2 does not expose, or that a later
  /// run will import. A note does not make the run fail.
  void note(const std::string& text);

  /// Records a note that can apply to many users or channels. `pattern` has
  /// "{}" in place of `item`. All notes with one pattern share a line.
  void note_about(const std::string& pattern, const std::string& item);

  /// Records a `note:` line about one skipped item. There can be many, so these
  /// lines come last and do not displace other notes.
  void detail(const std::string& text);

  /// Records a `fault:` line about data that was not imported. The run
  /// continues, but it ends with exit code 1.
  void fault(const std::string& text);

  /// Stops the run, so that no further request is sent. Only the exit code and
  /// the reason of the first call are kept.
  void stop(int exit_code, const std::string& why);

  bool stopped() const {
    return stop_code_ != 0;
  }

  int exit_code() const;

  /// Returns the report: a table of totals, and a line for each note and error.
  /// For a stopped run, it returns the errors and the reason for the stop.
  /// It has at most `most` lines of each kind. With `whole`, it omits nothing,
  /// and each item of `note_about` has its own line.
  std::string text(std::size_t most = lines_max) const;
  static constexpr std::size_t whole = SIZE_MAX;

  /// Returns only the lines of the notes and errors.
  std::string lines_text(std::size_t most = lines_max) const;

  /// True if `text()` omits lines or items.
  bool is_long() const;

private:
  static constexpr std::size_t lines_max = 1'000;

  /// Sorted and without duplicates, so that the threads do not change the
  /// order.
  using lines = std::set<std::string>;

  mutable std::mutex mx_;
  std::array<tally, static_cast<std::size_t>(subject::conversations) + 1> rows_;
  lines notes_;
  /// The items of each pattern.
  std::map<std::string, lines> groups_;
  lines details_;
  lines faults_;
  std::atomic<int> stop_code_{0};
  std::string why_stopped_;
};

} // namespace jindou::moving
