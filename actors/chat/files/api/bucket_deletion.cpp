#include "actors/chat/files/api/bucket_deletion.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/files/file_keys.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::http {

namespace {

constexpr const char* no_delete_url = "files.delete-url is empty or invalid";

} // namespace

bool is_missing_in_bucket(const option_sections::files& files,
                          std::string_view key, std::int64_t now_ms,
                          const send_probe_fun& send) {
  return parse_bucket_url(files.delete_url)
         && says_file_is_missing(
           s3_client{files, now_ms, send}.get_first_byte(key));
}

result<deletion, std::string>
delete_from_bucket(const option_sections::files& files, std::string_view key,
                   std::int64_t now_ms, const send_probe_fun& send) {
  if (!parse_bucket_url(files.delete_url))
    return std::string{no_delete_url};
  return s3_client{files, now_ms, send}.remove(key, true);
}

result<file_page, std::string>
list_in_bucket(const option_sections::files& files, const key_range& range,
               std::int64_t now_ms, const send_probe_fun& send) {
  if (!parse_bucket_url(files.delete_url))
    return std::string{no_delete_url};
  TRY(page, s3_client{files, now_ms, send}.list_some(range.prefix, range.after,
                                                     listed_files_max));
  file_page res{{}, page.has_more};
  for (auto& x : page.objects)
    if (is_file_key(x.key) && x.key > range.after)
      res.keys.push_back(std::move(x.key));
  std::ranges::sort(res.keys);
  if (res.has_more && res.keys.empty())
    return std::string{"a whole page of the listing has no file of the user"};
  return res;
}

} // namespace jindou::actors::http
