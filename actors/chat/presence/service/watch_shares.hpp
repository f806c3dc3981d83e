#pragma once

#include "actors/basics/salted_hash.hpp"
#include "messages/rate_limits.hpp"

#include <cstddef>
#include <mutex>
#include <string>
#include <unordered_map>

namespace jindou::actors::watching {

/// Limits the weight of the watch lists, in total and for each user.
/// Thread-safe.
class watch_shares {
public:
  static constexpr std::size_t user_weight_max
    = rate_limits::user_watches.amount;

  explicit watch_shares(std::size_t weight_max) : weight_max_(weight_max) {
    // nop
  }

  /// Returns false, and takes nothing, if a limit would be exceeded.
  bool take(const std::string& uid, std::size_t weight) {
    if (weight == 0)
      return true;
    const std::lock_guard guard{mx_};
    const auto own = users_.find(uid);
    if (total_ + weight > weight_max_
        || (own == users_.end() ? 0 : own->second) + weight > user_weight_max)
      return false;
    users_[uid] += weight;
    total_ += weight;
    return true;
  }

  /// Shape: the user has taken at least `weight`.
  void give_back(const std::string& uid, std::size_t weight) {
    if (weight == 0)
      return;
    const std::lock_guard guard{mx_};
    total_ -= weight;
    auto& own = users_[uid];
    own -= weight;
    if (own == 0)
      users_.erase(uid);
  }

  std::size_t total() const {
    const std::lock_guard guard{mx_};
    return total_;
  }

private:
  std::size_t weight_max_;
  mutable std::mutex mx_;
  std::size_t total_ = 0;
  std::unordered_map<std::string, std::size_t, salted_hash> users_;
};

} // namespace jindou::actors::watching
