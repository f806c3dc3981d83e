#pragma once

#include "actors/http/api/files/file_addresses.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "messages/basics/ids.hpp"

#include <cstdint>
#include <optional>
#include <string_view>

namespace jindou::actors::http {

/// Signs the addresses of uploaded profile pictures for one response. Pure.
class logo_links {
public:
  /// Shape: `now_ms` is `node_port::external_ms`.
  logo_links(const option_sections::files& files, std::int64_t now_ms);

  /// Adds the field `logo_url` if `logo` is a key of the profile's own channel.
  /// With any other key, a user could read the files of other chats.
  void add_to(json_object& to, const channel_key& profile,
              std::string_view logo) const;

private:
  /// It is empty if the node has no bucket.
  std::optional<download_signer> signer_;
};

} // namespace jindou::actors::http
