#pragma once

#include "actors/rate_limit.hpp"
#include "actors/salted_hash.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <unordered_map>

namespace jindou::actors::http {

/// Limits what each user may cost the client API: the calls per second, their
/// bytes, and the calls that run at the same time. Pure.
/// Units: each `now_ms` is of a steady clock.
class call_budget {
public:
  /// Further calls of a user wait, so that a burst cannot fill the queues of
  /// the store or the memory.
  static constexpr std::size_t running_max = 8;

  /// So many bytes of a request or of a response count as one more call.
  static constexpr std::size_t request_bytes_per_call = 32 << 10;
  static constexpr std::size_t response_bytes_per_call = 256 << 10;

  enum class verdict : std::uint8_t { run, wait, reject };

  /// Asks to start a call. After `run`, the caller must call `end`.
  verdict begin(const std::string& uid, const rate& limit, std::int64_t now_ms);
  void end(const std::string& uid);

  /// Counts `calls` more, and lets the user owe them. Returns false, and counts
  /// nothing, if the user has no call left.
  bool admit(const std::string& uid, std::size_t calls, const rate& limit,
             std::int64_t now_ms);

  /// Counts `calls` more in any case.
  void charge(const std::string& uid, std::size_t calls, const rate& limit,
              std::int64_t now_ms);

  /// Returns the number of users that it remembers.
  std::size_t size() const {
    return users_.size();
  }

private:
  struct use {
    token_bucket calls;
    std::size_t running = 0;
  };

  use& use_of(const std::string& uid, const rate& limit, std::int64_t now_ms);

  std::unordered_map<std::string, use, salted_hash> users_;
  /// At this size, the users with a full budget are forgotten.
  std::size_t sweep_at_ = 0;
};

} // namespace jindou::actors::http
