#pragma once

#include <algorithm>
#include <cstddef>
#include <deque>
#include <utility>
#include <vector>

namespace jindou::actors {

/// Hands out the items of several lists in slices. The lists take turns, so a
/// short list does not wait for the end of a long one. Pure.
template <class T>
class slice_queue {
public:
  bool empty() const {
    return lists_.empty();
  }

  void add(std::vector<T> list) {
    lists_.push_back({std::move(list), 0});
  }

  /// Moves at most `n` items of the next list to the end of `to`.
  void take(std::size_t n, std::vector<T>& to) {
    if (lists_.empty())
      return;
    auto x = std::move(lists_.front());
    lists_.pop_front();
    for (const auto end = std::min(x.taken + n, x.items.size()); x.taken < end;)
      to.push_back(std::move(x.items[x.taken++]));
    if (x.taken < x.items.size())
      lists_.push_back(std::move(x));
  }

private:
  struct started_list {
    std::vector<T> items;
    std::size_t taken = 0;
  };

  std::deque<started_list> lists_;
};

} // namespace jindou::actors
