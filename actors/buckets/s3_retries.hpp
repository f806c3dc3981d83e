#pragma once

#include "actors/buckets/bucket_exchange.hpp"

#include <chrono>
#include <optional>

namespace jindou::actors::http {

/// True if the same request can succeed later.
bool is_transient(const bucket_response& x);

/// The pauses between the attempts of one request. Pure.
class s3_retries {
public:
  /// Returns nothing if `x` is final, or if the request has failed for longer
  /// than `patience`.
  std::optional<std::chrono::milliseconds>
  pause_after(const bucket_response& x,
              std::chrono::system_clock::time_point now,
              std::chrono::milliseconds patience);

private:
  std::optional<std::chrono::system_clock::time_point> first_failure_;
  std::chrono::milliseconds next_{100};
  std::chrono::milliseconds waited_{0};
};

} // namespace jindou::actors::http
