#pragma once

#include <array>
#include <atomic>
#include <cstdint>
#include <mutex>
#include <string>
#include <vector>

namespace jindou::moving {

/// What is counted, in the order of the report.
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

/// How many of something each side has, and how many this run has written.
struct tally {
  std::uint64_t old = 0;
  std::uint64_t here = 0;
  std::uint64_t written = 0;
};

/// What became of one run. Any thread.
class report {
public:
  void count(subject what, const tally& x);
  tally counted(subject what) const;

  /// Something that v2 does not tell, or that a later run will take.
  void note(const std::string& text);

  /// Something was not moved; the run goes on, and ends as a failure.
  void fault(const std::string& text);

  /// Nothing more is to be tried. The first reason counts.
  void stop(int exit_code, const std::string& why);

  bool stopped() const {
    return stop_code_ != 0;
  }

  int exit_code() const;

  /// The table, and a line for each note and fault.
  std::string text() const;

private:
  /// The first lines of a kind, and the number of all.
  struct lines {
    std::vector<std::string> first;
    std::uint64_t count = 0;

    void add(const std::string& text);
    std::string text(const std::string& label) const;
  };

  mutable std::mutex mx_;
  std::array<tally, static_cast<std::size_t>(subject::conversations) + 1> rows_;
  lines notes_;
  lines faults_;
  std::atomic<int> stop_code_{0};
  std::string why_stopped_;
};

} // namespace jindou::moving
