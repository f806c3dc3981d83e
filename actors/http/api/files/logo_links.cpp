#include "actors/http/api/files/logo_links.hpp"

#include "actors/http/api/files/file_keys.hpp"

namespace jindou::actors::http {

logo_links::logo_links(const option_sections::files& files,
                       std::int64_t now_ms) {
  if (!files.bucket_url.empty())
    signer_.emplace(files, now_ms);
}

void logo_links::add_to(json_object& to, const channel_key& profile,
                        std::string_view logo) const {
  if (!signer_ || logo.empty())
    return;
  if (shown_type_of(logo, files_channel_of(profile)))
    to.text("logo_url", signer_->url_of(logo));
}

} // namespace jindou::actors::http
