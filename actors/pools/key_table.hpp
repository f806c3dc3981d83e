#pragma once

#include <algorithm>
#include <cstddef>
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

namespace jindou::actors {

/// A hash table that owns items, which have a member `key` and never move. A
/// lookup reads one cache line of the table and then only the item that it
/// finds. A `std::unordered_map` reads at least one other item first. The
/// caller passes the hash of each key. Pure.
template <class Item>
class key_table {
public:
  /// Returns null if no item has this key.
  Item* find(std::size_t hash, std::string_view key) const {
    return slots_.empty() ? nullptr : slots_[place_of(hash, key)].item.get();
  }

  /// Returns the address that `find` reads first. Shape: the table has an item.
  const void* first_slot(std::size_t hash) const {
    return &slots_[wrap(hash)];
  }

  /// Adds an item whose key is not in the table.
  Item& add(std::size_t hash, std::unique_ptr<Item> item) {
    if (4 * (size_ + 1) > 3 * slots_.size())
      grow();
    ++size_;
    return *put({hash, std::move(item)}).item;
  }

  /// Removes and returns the item with this key, which must be in the table.
  std::unique_ptr<Item> take(std::size_t hash, std::string_view key) {
    auto gap = place_of(hash, key);
    auto res = std::move(slots_[gap].item);
    --size_;
    // A lookup stops at a gap, so the items that have passed it move back.
    for (auto i = wrap(gap + 1); slots_[i].item; i = wrap(i + 1))
      if (wrap(i - slots_[i].hash) >= wrap(i - gap))
        slots_[std::exchange(gap, i)] = std::move(slots_[i]);
    return res;
  }

  /// Calls `f(item)` for each item. `f` must not add or remove any.
  template <class F>
  void for_each(F f) const {
    for (const auto& x : slots_)
      if (x.item)
        f(*x.item);
  }

  std::size_t size() const {
    return size_;
  }

private:
  struct slot {
    std::size_t hash = 0;
    /// Null if the slot is free.
    std::unique_ptr<Item> item;
  };

  std::size_t wrap(std::size_t i) const {
    return i & (slots_.size() - 1);
  }

  /// Returns the slot of the key, or a free one.
  std::size_t place_of(std::size_t hash, std::string_view key) const {
    auto i = wrap(hash);
    while (slots_[i].item
           && (slots_[i].hash != hash || slots_[i].item->key != key))
      i = wrap(i + 1);
    return i;
  }

  slot& put(slot x) {
    auto i = wrap(x.hash);
    while (slots_[i].item)
      i = wrap(i + 1);
    return slots_[i] = std::move(x);
  }

  void grow() {
    const auto count = std::max<std::size_t>(8, 2 * slots_.size());
    for (auto& x : std::exchange(slots_, std::vector<slot>(count)))
      if (x.item)
        put(std::move(x));
  }

  /// Its size is 0 or a power of two, and at least a quarter of it is free.
  std::vector<slot> slots_;
  std::size_t size_ = 0;
};

} // namespace jindou::actors
