#pragma once

#include "actors/buckets/bucket_exchange.hpp"
#include "actors/chat/files/api/file_addresses.hpp"
#include "messages/basics/bytes.hpp"
#include "messages/options.hpp"

#include <cstdint>
#include <string>
#include <vector>

/// The steps of `--check-bucket`, which uses the bucket as a client does. Pure.
namespace jindou::actors::http {

struct bucket_finding {
  enum class grade : std::uint8_t { ok, warning, wrong };

  grade is = grade::ok;
  /// It has no secret and no signed address, but can quote the store.
  std::string text;
};

/// Uploads a small file, reads it, tries what the store must reject, and
/// deletes it.
/// Shape: `files.bucket_url` is valid, and `random` has `file_key_part_bytes`.
std::vector<bucket_finding> check_bucket(const option_values& options,
                                         std::int64_t now_ms, byte_span random,
                                         send_probe_fun send);

} // namespace jindou::actors::http
