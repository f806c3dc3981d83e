#include "actors/http/api/files/logo_links.hpp"

#include "actors/http/api/files/download_request.hpp"
#include "actors/http/api/files/file_keys.hpp"

#include <chrono>

namespace jindou::actors::http {

logo_links::logo_links(const option_sections::files& files,
                       std::int64_t now_ms) {
  const std::chrono::milliseconds now{now_ms};
  if (!files.bucket_url.empty())
    signer_.emplace(files, std::chrono::system_clock::time_point{now});
}

void logo_links::add_to(json_object& to, const channel_key& profile,
                        std::string_view logo) const {
  if (!signer_ || logo.empty())
    return;
  if (const auto type = shown_type_of(logo, files_channel_of(profile)))
    to.text("logo_url", signer_->sign(download_of(logo, *type)));
}

} // namespace jindou::actors::http
