#pragma once

#include <algorithm>
#include <cstddef>
#include <utility>

namespace jindou::actors::webhooks {

/// Remembers how many items the back end accepts in one request. The limit
/// of a back end is usually in bytes or seconds, so a larger size is tried
/// again from time to time. Pure.
class batch_size {
public:
  /// Returns the size of the next request. `configured` is the upper limit.
  std::size_t value(std::size_t configured) const {
    return limit_ == 0 ? configured : std::min(limit_, configured);
  }

  /// Records that requests of `size` items worked and larger ones failed.
  void lower(std::size_t size) {
    limit_ = size;
    wait_ = std::exchange(raised_, false) ? std::min(wait_ * 4, wait_max)
                                          : wait_min;
    left_ = wait_;
  }

  /// Records that the back end accepted a request with `size` items.
  void accept(std::size_t size, std::size_t configured) {
    if (limit_ == 0 || size < limit_)
      return;
    if (left_ > 1) {
      --left_;
      return;
    }
    raised_ = limit_ < configured;
    limit_ = raised_ ? std::min(limit_ * 2, configured) : 0;
  }

private:
  /// The number of full requests before the size is doubled. It grows while the
  /// larger size fails, until less than 1 % of the requests are such attempts.
  static constexpr std::size_t wait_min = 8, wait_max = 256;

  /// 0 means that no limit is known.
  std::size_t limit_ = 0;
  std::size_t wait_ = wait_min, left_ = 0;
  bool raised_ = false;
};

} // namespace jindou::actors::webhooks
