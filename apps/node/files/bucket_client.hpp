#pragma once

#include "actors/http/api/files/bucket_exchange.hpp"

#include <chrono>

namespace jindou::app {

/// Sends a request to the bucket, and blocks for at most `timeout`. Each thread
/// keeps its connections for its next request. It follows no redirect, and
/// keeps the first MiB of the body.
actors::http::bucket_response
send_to_bucket(const actors::http::bucket_probe& x,
               std::chrono::seconds timeout);

} // namespace jindou::app
