#pragma once

#include "messages/pools/session.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace jindou::actors::http {

/// How far the last /message/sync told each user, until /message/syncack says
/// that it has arrived. Beyond a number of channels the oldest are forgotten,
/// whose users are told once more. Pure.
class synced_commands {
public:
  explicit synced_commands(std::size_t marks_max = 100'000)
      : marks_max_(marks_max) {
    // nop
  }

  /// Replaces what was told before.
  void remember(const std::string& uid, std::vector<read_mark> marks) {
    take(uid);
    if (marks.empty())
      return;
    marks_ += marks.size();
    by_age_.emplace(++last_, uid);
    told_.emplace(uid, told{last_, std::move(marks)});
    while (marks_ > marks_max_ && by_age_.size() > 1)
      take(std::string{by_age_.begin()->second});
  }

  /// Returns what was told last, once.
  std::vector<read_mark> take(const std::string& uid) {
    auto i = told_.find(uid);
    if (i == told_.end())
      return {};
    auto res = std::move(i->second.marks);
    marks_ -= res.size();
    by_age_.erase(i->second.number);
    told_.erase(i);
    return res;
  }

private:
  struct told {
    std::uint64_t number = 0;
    std::vector<read_mark> marks;
  };

  std::size_t marks_max_;
  std::size_t marks_ = 0;
  std::uint64_t last_ = 0;
  std::map<std::string, told> told_;
  std::map<std::uint64_t, std::string> by_age_;
};

} // namespace jindou::actors::http
