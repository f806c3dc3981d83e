#pragma once

#include "actors/node_api/node_call.hpp"

#include <cstddef>
#include <cstdint>
#include <set>
#include <utility>

namespace jindou::actors {

/// Numbers the pieces of work of a service, which can end in any order. So
/// `settling` can wait for the earlier ones while later ones keep coming.
class open_work {
public:
  using number = std::uint64_t;

  number begin() {
    open_.insert(open_.end(), ++last_);
    return last_;
  }

  /// A second call for the same piece does nothing.
  void end(number x) {
    open_.erase(x);
  }

  /// Counts `task` as open from now until it returns.
  waiting<void> track(waiting<void> task) {
    return end_after(begin(), std::move(task));
  }

  number last() const {
    return last_;
  }

  /// True if all pieces up to `x` have ended.
  bool has_passed(number x) const {
    return open_.empty() || *open_.begin() > x;
  }

  std::size_t size() const {
    return open_.size();
  }

private:
  waiting<void> end_after(number x, waiting<void> task) {
    co_await std::move(task);
    end(x);
  }

  std::set<number> open_;
  number last_ = 0;
};

} // namespace jindou::actors
