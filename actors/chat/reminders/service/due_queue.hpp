#pragma once

#include "messages/basics/ids.hpp"

#include <cstddef>
#include <deque>
#include <map>
#include <string>
#include <utility>

namespace jindou::actors::reminders {

/// Holds the users who wait for a task. The senders and groups take turns, so a
/// user who writes to many uids does not delay the reminders of others. Pure.
class due_queue {
public:
  struct entry {
    group_id group = 0;
    std::string uid;
  };

  /// `source` is the id under which the user sees the due chat.
  void add(const std::string& source, entry x) {
    by_source_[source].push_back(std::move(x));
    ++size_;
  }

  /// Shape: the queue is not empty.
  entry take() {
    auto next = by_source_.upper_bound(last_source_);
    if (next == by_source_.end())
      next = by_source_.begin();
    last_source_ = next->first;
    auto res = std::move(next->second.front());
    next->second.pop_front();
    if (next->second.empty())
      by_source_.erase(next);
    --size_;
    return res;
  }

  std::size_t size() const {
    return size_;
  }

  bool empty() const {
    return size_ == 0;
  }

private:
  std::map<std::string, std::deque<entry>> by_source_;
  std::string last_source_;
  std::size_t size_ = 0;
};

} // namespace jindou::actors::reminders
