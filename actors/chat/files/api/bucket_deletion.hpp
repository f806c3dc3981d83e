#pragma once

#include "actors/buckets/s3_client.hpp"
#include "messages/basics/result.hpp"
#include "messages/chat/files/file_page.hpp"
#include "messages/options.hpp"

#include <cstdint>
#include <string>
#include <string_view>

/// The requests of the node to `files.delete-url`. Pure. An error is the cause
/// in words, without a secret or a signed address.
namespace jindou::actors::http {

/// What the operator should know of `deletion::hidden`.
constexpr std::string_view versioning_advice
  = "the bucket has versioning, so it only hides a deleted file, also that of "
    "an erased user. Turn versioning off, or add a lifecycle rule that deletes "
    "old versions";

/// True only if the store says that it has no such file.
bool is_missing_in_bucket(const option_sections::files& files,
                          std::string_view key, std::int64_t now_ms,
                          const send_probe_fun& send);

/// Deletes a file, and makes sure that it is gone. A file that does not exist
/// counts as deleted.
/// Shape: `key` needs no percent-encoding.
result<deletion, std::string>
delete_from_bucket(const option_sections::files& files, std::string_view key,
                   std::int64_t now_ms, const send_probe_fun& send);

/// Selects the keys that begin with `prefix` and sort after `after`.
struct key_range {
  std::string prefix;
  std::string after = {};
};

/// Returns the first files of a range. It leaves out objects that are no files
/// of the node.
result<file_page, std::string>
list_in_bucket(const option_sections::files& files, const key_range& range,
               std::int64_t now_ms, const send_probe_fun& send);

} // namespace jindou::actors::http
