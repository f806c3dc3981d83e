#pragma once

#include "actors/http/api/files/file_addresses.hpp"
#include "messages/basics/bytes.hpp"
#include "messages/options.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

/// The steps of `--check-bucket`, which uses the bucket as a client does. Pure.
namespace jindou::actors::http {

struct bucket_probe {
  std::string method;
  std::string url;
  header_list headers = {};
  std::string body = {};
};

struct bucket_response {
  /// It is 0 if there was no response. `body` then says why.
  long status = 0;
  /// The names are in lower case.
  std::map<std::string, std::string> headers = {};
  std::string body = {};
};

struct bucket_finding {
  enum class grade : std::uint8_t { ok, warning, wrong };

  grade is = grade::ok;
  /// It has no secret and no signed address, but can quote the store.
  std::string text;
};

using send_probe_fun = std::function<bucket_response(const bucket_probe&)>;

/// Uploads a small file, reads it, and tries what the store must reject.
/// Shape: `files.bucket_url` is valid, and `random` has `file_key_part_bytes`.
std::vector<bucket_finding> check_bucket(const option_values& options,
                                         std::int64_t now_ms, byte_span random,
                                         send_probe_fun send);

} // namespace jindou::actors::http
