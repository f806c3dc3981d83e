#include "apps/node/wiring/files/file_lookup.hpp"

#include "actors/buckets/s3_client.hpp"
#include "apps/node/start/store_fault.hpp"
#include "apps/node/wiring/files/bucket_client.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/chat/files/file_status.hpp"
#include "messages/system/numbers.hpp"
#include "storage/backup/base/folders/file_folder.hpp"

#include <optional>
#include <string_view>

namespace jindou::app {

namespace {

using file_lookup = result<stored_file, std::string>;

file_lookup look_on_disk(const std::string& dir, const std::string& key) {
  const auto size = storage::size_of_file(dir + '/' + key);
  if (size)
    return stored_file{true, *size};
  if (size.error().what == storage::fault::not_found)
    return stored_file{};
  return words_of(size.error());
}

std::optional<std::uint64_t>
size_of_whole_object(const actors::http::bucket_response& x) {
  // An empty file has no first byte.
  if (x.status == 416)
    return 0;
  const auto found
    = x.headers.find(x.status == 206 ? "content-range" : "content-length");
  if (found == x.headers.end() || x.headers.contains("content-encoding"))
    return std::nullopt;
  const std::string_view text = found->second;
  return parse_number<std::uint64_t>(text.substr(text.rfind('/') + 1));
}

file_lookup look_in_bucket(const option_sections::files& files,
                           const std::string& key, std::int64_t now_ms,
                           std::chrono::seconds timeout) {
  actors::http::s3_client bucket{files, now_ms, [timeout](const auto& x) {
                                   return send_to_bucket(x, timeout);
                                 }};
  const auto got = bucket.get_first_byte(key);
  if (got.status == 200 || got.status == 206 || got.status == 416)
    return stored_file{true, size_of_whole_object(got)};
  if (actors::http::says_file_is_missing(got))
    return stored_file{};
  return bucket.failure_of(got);
}

} // namespace

result<stored_file, std::string> look_for_file(const option_values& options,
                                               const std::string& key,
                                               std::int64_t now_ms,
                                               std::chrono::seconds timeout) {
  // The key becomes a path, and can come from a corrupt store.
  if (!is_file_key(key))
    return stored_file{};
  switch (file_store_of(options.files)) {
  case file_store::disk:
    return look_on_disk(files_folder_of(options), key);
  case file_store::bucket:
    return look_in_bucket(options.files, key, now_ms, timeout);
  case file_store::none:
    break;
  }
  return std::string{"files.dir and files.bucket-url are empty"};
}

} // namespace jindou::app
