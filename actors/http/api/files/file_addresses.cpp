#include "actors/http/api/files/file_addresses.hpp"

#include "actors/http/api/files/file_keys.hpp"
#include "messages/basics/percent_encoding.hpp"

namespace jindou::actors::http {

namespace {

std::chrono::system_clock::time_point signing_time_at(std::int64_t ms) {
  return std::chrono::system_clock::time_point{std::chrono::milliseconds{ms}};
}

std::int64_t start_of_download_period(std::int64_t ms) {
  return ms - (ms % std::chrono::milliseconds{download_period}.count());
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
    put.headers[in_lower_case(name)] = value;
  const url_signer signer{files, signing_time_at(now_ms)};
  return {signer.sign(std::move(put)), std::move(headers)};
}

std::string_view served_type_of(std::string_view key) {
  const auto type = shown_type_of(key);
  return type.empty() ? "application/octet-stream" : type;
}

download_signer::download_signer(const option_sections::files& files,
                                 std::int64_t now_ms)
    : signer_(files, signing_time_at(start_of_download_period(now_ms))),
      overrides_type_(store_kind_of(files).overrides_type) {
  // nop
}

/// The address overrides the stored type. A browser would run the scripts of a
/// file whose uploader has chosen a type such as "image/png; a=b, text/html".
std::string download_signer::url_of(std::string_view key,
                                    std::string_view name) const {
  std::string disposition
    = shown_type_of(key).empty() ? "attachment" : "inline";
  if (!name.empty())
    disposition += "; filename*=UTF-8''" + percent_encoded(name);
  bucket_request get{"GET", key, 2 * download_period};
  get.query["response-cache-control"]
    = "private, max-age=" + std::to_string(download_period.count());
  get.query["response-content-disposition"] = disposition;
  if (overrides_type_)
    get.query["response-content-type"] = served_type_of(key);
  return signer_.sign(std::move(get));
}

} // namespace jindou::actors::http
