#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::webhooks {

/// Measures the part of a webhook's lag that no single user can have caused.
/// Only that part may raise an alert. Times are those of the steady clock.
/// Pure.
class shared_lag {
public:
  /// An item that waits, or that has waited.
  struct item {
    /// Names the item for `remove`.
    std::string name;
    /// The user who can have caused the wait. It is empty if no user can.
    std::string user = {};
    /// Another user who can have caused it, but only if the back end has
    /// accepted a later request.
    std::string other_user = {};
    /// The response says that the back end is down. No user has caused that,
    /// unless the back end has accepted a later request.
    bool is_outage = false;
    std::int64_t since_ms = 0;
    /// The item is forgotten at this time, unless it is added again.
    std::int64_t forget_ms = 0;
    /// The end of a wait that is over.
    std::int64_t ended_ms = INT64_MAX;
  };

  void add(item x, std::int64_t now_ms);
  void remove(std::string_view name);

  /// Records that the back end has accepted a request that began at `sent_ms`.
  void accept(std::int64_t sent_ms);

  /// Returns the longest wait that remains without the items of any one user.
  std::int64_t lag_ms(std::int64_t now_ms) const;

private:
  /// Two items of different users are enough for a result. The others take
  /// their place when they end.
  static constexpr std::size_t items_max = 16;
  /// So the items of one user cannot displace all others.
  static constexpr std::size_t per_user_max = 4;

  std::int64_t lag_without(std::string_view user, std::int64_t now_ms) const;

  std::vector<item> all_;
  std::int64_t accepted_ms_ = INT64_MIN;
};

} // namespace jindou::actors::webhooks
