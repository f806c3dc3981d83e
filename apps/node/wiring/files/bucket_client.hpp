#pragma once

#include "actors/buckets/bucket_exchange.hpp"

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>

namespace jindou::app {

struct request_limits {
  std::chrono::seconds time;
  /// The request ends if no byte moves for this long. 0 means no limit.
  std::chrono::seconds silence{0};
  /// The rest of a longer body is dropped. This is enough for a listing.
  std::size_t body_bytes = 1'048'576;
  /// It is called several times a second.
  std::function<bool()> is_cancelled = {};
};

/// Sends requests to a bucket, and keeps its connections for the next one. It
/// follows no redirect. Only one thread at a time may use it.
class bucket_connection {
public:
  bucket_connection();

  /// Blocks until the response or a limit.
  actors::http::bucket_response send(const actors::http::bucket_probe& x,
                                     const request_limits& limits);

private:
  /// The handles of libcurl for the connections and for the request.
  std::unique_ptr<void, void (*)(void*)> pool_, handle_;
};

/// Sends a request with the `bucket_connection` of the calling thread.
actors::http::bucket_response
send_to_bucket(const actors::http::bucket_probe& x,
               std::chrono::seconds timeout);

} // namespace jindou::app
