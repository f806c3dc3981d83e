#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>

namespace jindou::actors::http {

/// Limits the wrong secrets of each client address. All addresses of an IPv6
/// /64 network count as one client. Pure.
class login_limit {
public:
  /// A client may fail this often at once, and then once per `interval_ms`.
  static constexpr std::int64_t burst = 10;
  static constexpr std::int64_t interval_ms = 6'000;
  /// Beyond this number, the client with the fewest failures is forgotten.
  static constexpr std::size_t clients_max = 1'024;

  /// Returns how long `client` must wait for its next attempt, or 0.
  std::int64_t wait_ms(const std::string& client, std::int64_t now_ms) const;

  void note_failure(const std::string& client, std::int64_t now_ms);

  std::size_t size() const {
    return clear_at_ms_.size();
  }

private:
  /// The time at which all failures of a client have expired.
  std::map<std::string, std::int64_t> clear_at_ms_;
};

} // namespace jindou::actors::http
