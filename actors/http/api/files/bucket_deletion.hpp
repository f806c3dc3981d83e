#pragma once

#include "actors/http/api/files/bucket_exchange.hpp"
#include "messages/basics/result.hpp"
#include "messages/files/file_page.hpp"
#include "messages/options.hpp"

#include <cstdint>
#include <string>
#include <string_view>

/// The requests of the node to `files.delete-url`. Pure. An error is the cause
/// in words, without a secret or a signed address.
namespace jindou::actors::http {

/// Deletes a file, and makes sure that it is gone. A file that does not exist
/// counts as deleted.
/// Shape: `key` needs no percent-encoding.
result<void, std::string>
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
