#include "actors/http/api/files/bucket_deletion.hpp"

#include "messages/basics/text_encoding.hpp"
#include "messages/files/file_keys.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::http {

namespace {

constexpr std::string_view delete_url_option = "files.delete-url";

/// The request is sent at once, but the clock of the store can differ.
constexpr std::chrono::seconds own_request_life{600};

url_signer signer_for(option_sections::files files, std::string url,
                      std::int64_t now_ms) {
  files.bucket_url = std::move(url);
  return {files, std::chrono::system_clock::time_point{
                   std::chrono::milliseconds{now_ms}}};
}

bucket_probe first_byte_probe(const url_signer& by, std::string_view key) {
  return {
    "GET", by.sign({"GET", key, own_request_life}), {{"Range", "bytes=0-0"}}};
}

/// AWS denies the read of a missing file to a key that may not list files.
bool says_file_is_missing(const bucket_response& x) {
  return says_no_such_key(x)
         || (x.status == 403 && store_code_in(x.body) == "AccessDenied");
}

/// OSS and COS can use their own prefixes for this header.
bool has_delete_marker(const bucket_response& x) {
  return std::ranges::any_of(x.headers, [](const auto& one) {
    return one.first.ends_with("-delete-marker")
           && lower_case(one.second) == "true";
  });
}

std::string deletion_failure(const bucket_response& x) {
  const auto is_page = x.status == 404 || (x.status >= 200 && x.status < 300);
  if (is_page && store_code_in(x.body).empty())
    return "status " + std::to_string(x.status)
           + ", which is not the response of a bucket. files.delete-url must "
             "reach the store itself, and not a proxy that answers for it";
  return store_failure(x, delete_url_option);
}

result<file_page, std::string> page_in_listing(std::string_view body,
                                               const std::string& folder,
                                               const key_range& range) {
  file_page res;
  res.has_more = body.find("<IsTruncated>true<") != std::string_view::npos;
  const auto tag = "<Key>" + folder;
  for (auto at = body.find(tag); at != std::string_view::npos;
       at = body.find(tag)) {
    body.remove_prefix(at + tag.size());
    const auto key = body.substr(0, body.find('<'));
    // The keys will be deleted, so the store's own filter is not trusted.
    if (is_file_key(key) && key.starts_with(range.prefix) && key > range.after)
      res.keys.emplace_back(key);
  }
  std::ranges::sort(res.keys);
  if (res.has_more && res.keys.empty())
    return std::string{"a whole page of the listing has no file of the user"};
  return res;
}

} // namespace

bool is_missing_in_bucket(const option_sections::files& files,
                          std::string_view key, std::int64_t now_ms,
                          const send_probe_fun& send) {
  return parse_bucket_url(files.delete_url)
         && says_file_is_missing(send(
           first_byte_probe(signer_for(files, files.delete_url, now_ms), key)));
}

result<deletion, std::string>
delete_from_bucket(const option_sections::files& files, std::string_view key,
                   std::int64_t now_ms, const send_probe_fun& send) {
  if (!parse_bucket_url(files.delete_url))
    return std::string{"files.delete-url is empty or invalid"};
  const auto signer = signer_for(files, files.delete_url, now_ms);
  const auto got
    = send({"DELETE", signer.sign({"DELETE", key, own_request_life})});
  if (says_no_such_key(got))
    return has_delete_marker(got) ? deletion::hidden : deletion::complete;
  if (got.status != 204 && got.status != 200)
    return deletion_failure(got);
  // A proxy can answer every request with a success. Only a store then says
  // that the file is missing.
  const auto left = send(first_byte_probe(signer, key));
  if (says_file_is_missing(left))
    return has_delete_marker(got) || has_delete_marker(left)
             ? deletion::hidden
             : deletion::complete;
  if (left.status == 206 || left.headers.contains("etag"))
    return std::string{"the file is still there after its deletion. "
                       "files.delete-url must reach the store itself"};
  return deletion_failure(left);
}

result<file_page, std::string>
list_in_bucket(const option_sections::files& files, const key_range& range,
               std::int64_t now_ms, const send_probe_fun& send) {
  const auto url = parse_bucket_url(files.delete_url);
  if (!url)
    return std::string{"files.delete-url is empty or invalid"};
  std::string failure;
  for (const auto& x : possible_buckets_of(*url)) {
    bucket_request list{"GET", "", own_request_life};
    list.query = {{"list-type", "2"},
                  {"max-keys", std::to_string(listed_files_max)},
                  {"prefix", x.folder + range.prefix}};
    if (!range.after.empty())
      list.query["start-after"] = x.folder + range.after;
    const auto got
      = send({"GET", signer_for(files, x.url, now_ms).sign(std::move(list))});
    if (is_bucket_listing(got))
      return page_in_listing(got.body, x.folder, range);
    if (failure.empty())
      failure = deletion_failure(got);
    if (got.status == 0)
      break;
  }
  return failure;
}

} // namespace jindou::actors::http
