#pragma once

#include "messages/basics/assert.hpp"
#include "messages/basics/result.hpp"
#include "messages/basics/try.hpp"

#include <any>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <type_traits>
#include <utility>
#include <vector>

namespace jindou::storage {

/// What a query has read in earlier attempts, in which another applier had a
/// lock that it needed (ADR 19). A query about many chats would otherwise
/// rarely find all its locks free at once. Pure.
class query_progress {
public:
  /// Has one bit for each lock.
  using lock_set = std::uint32_t;

  /// After this many attempts without progress, the applier waits a moment for
  /// a lock.
  static constexpr std::size_t idle_attempts_max = 16;

  void begin_attempt() {
    ++idle_attempts_;
    awaited_ = 0;
    blocked_ = used_each_ = in_item_ = false;
  }

  bool may_give_way() const {
    return idle_attempts_ <= idle_attempts_max;
  }

  /// Records that a read has failed, because one of these locks was taken.
  void block(lock_set locks) {
    awaited_ |= locks;
    blocked_ = true;
    if (!may_give_way()) // A wait has not helped, so the next items skip it.
      idle_attempts_ = 0;
  }

  /// True if the results so far mean nothing, so further reads are useless.
  bool is_blocked() const {
    return blocked_;
  }

  /// The locks that the last attempt has lacked.
  lock_set awaited() const {
    return awaited_;
  }

  /// Returns the result of `read`, which is the same in all later attempts.
  /// Shape: it is the first step of its query.
  template <class F>
  auto once(F read) {
    using type = std::invoke_result_t<F&>;
    if (const auto* earlier = std::any_cast<type>(&first_))
      return *earlier;
    auto res = read();
    if (!blocked_)
      first_ = res;
    return res;
  }

  /// Returns the result of `read` for each item, or an empty list if the query
  /// is blocked. Only the items that were blocked are read again.
  /// Shape: a query has one such loop, apart from those inside it. The items
  /// are the same in each attempt.
  template <class Items, class F>
  auto each(Items& items, F read) {
    using type = std::invoke_result_t<F&, decltype(*std::begin(items))>;
    if (in_item_ || blocked_)
      return read_all(items, read);
    JINDOU_ASSERT(!used_each_);
    used_each_ = true;
    if (!items_.has_value())
      items_ = std::vector<std::optional<type>>(std::size(items));
    auto& found = std::any_cast<std::vector<std::optional<type>>&>(items_);
    JINDOU_ASSERT(found.size() == std::size(items));
    auto to = found.begin();
    for (auto&& x : items)
      read_item(*to++, [&] { return read(x); });
    blocked_ = awaited_ != 0;
    std::vector<type> res;
    if (blocked_)
      return res;
    res.reserve(found.size());
    for (auto& x : found)
      if (x)
        res.push_back(*std::move(x));
    items_.reset();
    return res;
  }

  /// The same loop for a query that never gives way.
  template <class Items, class F>
  static auto read_all(Items& items, F& read) {
    std::vector<std::invoke_result_t<F&, decltype(*std::begin(items))>> res;
    res.reserve(std::size(items));
    for (auto&& x : items)
      res.push_back(read(x));
    return res;
  }

private:
  template <class T, class F>
  void read_item(std::optional<T>& to, F read) {
    if (to)
      return;
    in_item_ = true;
    blocked_ = false;
    auto x = read();
    in_item_ = false;
    if (blocked_)
      return;
    to.emplace(std::move(x));
    idle_attempts_ = 0;
  }

  std::any first_;
  std::any items_;
  lock_set awaited_ = 0;
  std::size_t idle_attempts_ = 0;
  bool blocked_ = false;
  bool used_each_ = false;
  bool in_item_ = false;
};

/// Returns the values, or the first error among them.
template <class T>
jindou::result<std::vector<T>> values_of(std::vector<jindou::result<T>> all) {
  std::vector<T> res;
  res.reserve(all.size());
  for (auto& x : all) {
    TRY(x);
    res.push_back(*std::move(x));
  }
  return res;
}

} // namespace jindou::storage
