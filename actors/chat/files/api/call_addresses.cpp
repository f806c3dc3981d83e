#include "actors/chat/files/api/call_addresses.hpp"

#include "actors/chat/files/transfers/disk_files.hpp"
#include "messages/metrics/counter.hpp"

#include <optional>

namespace jindou::actors::http {

namespace {

/// Returns nothing if the files are in a bucket. A forged host harms nobody,
/// because only the caller gets these addresses.
std::optional<disk_location> disk_location_for(const http_context& call) {
  const auto& options = call.options;
  if (!options.disk || file_store_of(options.config->files) != file_store::disk)
    return std::nullopt;
  const auto& client = call.request.client;
  return disk_location{
    files_url_of(options.config->files, origin_of(client.host, client.is_https)
                                          .value_or(options.demo_client_api)),
    options.disk->given().secret};
}

} // namespace

signed_upload upload_for(const http_context& call, const announced_file& x) {
  const auto now = call.options.port->external_ms();
  if (const auto disk = disk_location_for(call))
    return upload_of(x, *disk, now);
  return upload_of(x, call.options.config->files, now);
}

download_signer download_signer_for(const http_context& call) {
  const auto now = call.options.port->external_ms();
  if (const auto disk = disk_location_for(call))
    return {*disk, now};
  return {call.options.config->files, now};
}

result<void, api_error> need_disk_space(const http_context& call,
                                        std::uint64_t size) {
  const auto& options = call.options;
  if (!options.disk || file_store_of(options.config->files) != file_store::disk
      || options.disk->admits(size))
    return {};
  options.counters->add(counter::file_uploads_full);
  return api_error{507, files_full_code, std::string{files_full_text}};
}

} // namespace jindou::actors::http
