#pragma once

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

namespace jindou::actors::inspection {

/// Selects the items with the smallest `Rank` in one pass over many items. It
/// uses a heap whose top is the worst item kept, so most items cost only one
/// comparison.
template <class Rank, class T>
class first_few {
public:
  explicit first_few(std::size_t most) : most_(most) {
    // nop
  }

  /// True if an item with this rank belongs among the best items seen so far.
  template <class R>
  bool wants(const R& rank) const {
    return all_.size() < most_ || (most_ > 0 && rank < all_.front().first);
  }

  /// Adds an item, and drops the worst one if the heap is full. Call this only
  /// if `wants` returned true for the rank.
  void add(Rank rank, T x) {
    if (all_.size() == most_) {
      std::pop_heap(all_.begin(), all_.end(), comes_before);
      all_.pop_back();
    }
    all_.emplace_back(std::move(rank), std::move(x));
    std::push_heap(all_.begin(), all_.end(), comes_before);
  }

  std::vector<T> take() {
    std::sort_heap(all_.begin(), all_.end(), comes_before);
    std::vector<T> res;
    res.reserve(all_.size());
    for (auto& x : all_)
      res.push_back(std::move(x.second));
    all_.clear();
    return res;
  }

private:
  using ranked = std::pair<Rank, T>;

  static bool comes_before(const ranked& x, const ranked& y) {
    return x.first < y.first;
  }

  std::size_t most_;
  std::vector<ranked> all_;
};

} // namespace jindou::actors::inspection
