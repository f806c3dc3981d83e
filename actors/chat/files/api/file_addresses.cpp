#include "actors/chat/files/api/file_addresses.hpp"

#include "messages/chat/files/file_status.hpp"
#include "messages/text/text_encoding.hpp"

namespace jindou::actors::http {

namespace {

std::chrono::system_clock::time_point signing_time_at(std::int64_t ms) {
  return std::chrono::system_clock::time_point{std::chrono::milliseconds{ms}};
}

std::int64_t start_of_download_period(std::int64_t ms) {
  return ms - (ms % std::chrono::milliseconds{download_period}.count());
}

std::uint64_t expiry_after(std::int64_t ms, std::chrono::seconds life) {
  return static_cast<std::uint64_t>((ms / 1'000) + life.count());
}

} // namespace

signed_upload upload_of(const announced_file& x,
                        const option_sections::files& files,
                        std::int64_t now_ms) {
  const auto& store = store_kind_of(files);
  header_list headers;
  headers.emplace_back("Content-Length", std::to_string(x.size));
  // If a download cannot override the type, the stored one must be safe.
  headers.emplace_back("Content-Type", store.overrides_type
                                         ? x.content_type
                                         : served_type_of(x.key));
  if (!store.guard_header.empty())
    headers.emplace_back(store.guard_header, store.guard_value);
  bucket_request put{"PUT", x.key, upload_url_life};
  for (const auto& [name, value] : headers)
    put.headers[lower_case(name)] = value;
  const url_signer signer{files, signing_time_at(now_ms)};
  return {signer.sign(std::move(put)), std::move(headers)};
}

/// The node ignores the type of the upload. It is listed as for a bucket.
signed_upload upload_of(const announced_file& x, const disk_location& disk,
                        std::int64_t now_ms) {
  const transfer_grant put{transfer_kind::upload,
                           std::string{x.key},
                           expiry_after(now_ms, upload_url_life),
                           x.size,
                           {},
                           x.by};
  return {disk.url + signed_target_of(put, disk.secret),
          {{"Content-Length", std::to_string(x.size)},
           {"Content-Type", std::string{x.content_type}}}};
}

std::optional<std::string> origin_of(std::string_view host, bool is_https) {
  const auto url
    = parse_bucket_url((is_https ? "https://" : "http://") + std::string{host});
  if (!url || !url->path.empty())
    return std::nullopt;
  return url->scheme + url->host;
}

std::string files_url_of(const option_sections::files& files,
                         std::string_view origin) {
  if (const auto url = parse_bucket_url(files.public_url))
    return url->scheme + url->host + url->path + '/';
  return std::string{origin}.append(transfer_path);
}

std::string download_folder_of(const option_sections::files& files,
                               std::string_view origin) {
  if (file_store_of(files) == file_store::disk)
    return files_url_of(files, origin);
  const auto url = parse_bucket_url(files.bucket_url);
  return url ? url->scheme + url->host + url->path + '/' : "";
}

download_signer::download_signer(const option_sections::files& files,
                                 std::int64_t now_ms)
    : store_(
        url_signer{files, signing_time_at(start_of_download_period(now_ms))}),
      overrides_type_(store_kind_of(files).overrides_type) {
  // nop
}

download_signer::download_signer(disk_location disk, std::int64_t now_ms)
    : store_(std::move(disk)),
      expires_(
        expiry_after(start_of_download_period(now_ms), 2 * download_period)) {
  // nop
}

/// The address overrides the stored type. A browser would run the scripts of a
/// file whose uploader has chosen a type such as "image/png; a=b, text/html".
std::string download_signer::url_of(std::string_view key,
                                    std::string_view name) const {
  if (const auto* disk = std::get_if<disk_location>(&store_))
    return disk->url
           + signed_target_of({.key = std::string{key},
                               .expires = expires_,
                               .name = std::string{name}},
                              disk->secret);
  bucket_request get{"GET", key, 2 * download_period};
  get.query["response-cache-control"]
    = "private, max-age=" + std::to_string(download_period.count());
  get.query["response-content-disposition"] = disposition_of(key, name);
  if (overrides_type_)
    get.query["response-content-type"] = served_type_of(key);
  return std::get<url_signer>(store_).sign(std::move(get));
}

} // namespace jindou::actors::http
