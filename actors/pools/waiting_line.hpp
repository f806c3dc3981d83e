#pragma once

#include <cstddef>
#include <memory>
#include <span>
#include <utility>
#include <vector>

namespace jindou::actors {

/// First in, first out. An empty one is only a null pointer: each user and
/// channel has several, and checks them for each event.
template <class T>
class waiting_line {
public:
  void push_back(T x) {
    if (!line_) {
      line_ = std::make_unique<line>(std::move(x));
      return;
    }
    auto& [alone, items, head] = *line_;
    if (items.empty()) {
      items.reserve(4);
      items.push_back(std::move(alone));
    } else if (head > 0 && items.size() == items.capacity()) {
      const auto gap = static_cast<std::ptrdiff_t>(std::exchange(head, 0));
      items.erase(items.begin(), items.begin() + gap);
    }
    items.push_back(std::move(x));
  }

  /// Shape: not empty.
  T pop_front() {
    auto res = std::move(front());
    if (++line_->head >= line_->items.size())
      line_ = nullptr;
    return res;
  }

  T& front() {
    return *begin();
  }

  const T& front() const {
    return *begin();
  }

  bool empty() const {
    return !line_;
  }

  std::size_t size() const {
    return waiting().size();
  }

  T* begin() {
    return waiting().data();
  }

  T* end() {
    return begin() + size();
  }

  const T* begin() const {
    return waiting().data();
  }

  const T* end() const {
    return begin() + size();
  }

private:
  struct line {
    explicit line(T x) : alone(std::move(x)) {
      // nop
    }

    /// The only item while `items` is empty. It needs no second allocation.
    T alone;
    std::vector<T> items;
    std::size_t head = 0;
  };

  std::span<T> waiting() const {
    if (!line_)
      return {};
    if (line_->items.empty())
      return {&line_->alone, 1};
    return std::span{line_->items}.subspan(line_->head);
  }

  std::unique_ptr<line> line_;
};

} // namespace jindou::actors
