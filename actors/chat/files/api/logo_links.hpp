#pragma once

#include "actors/http/api/http_call.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "messages/chat/groups/tables/social_tables.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

/// The uploaded pictures of profiles.
namespace jindou::actors::http {

/// The signed addresses of the pictures in one response.
struct logo_links {
  struct link {
    std::string url;
    /// The size of an older key is not known.
    std::optional<std::uint64_t> size = {};
  };

  /// By the channels of the profiles.
  std::map<channel_key, link> links;

  /// Adds `logo_url` and `logo_size` if the profile has an uploaded picture.
  void add_to(json_object& to, const channel_key& profile) const;
};

/// Signs each logo that is a file of its profile's own channel. With any other
/// key, a user could read the files of other chats.
waiting<result<logo_links>>
read_logo_links(http_call& call, const std::vector<keyed::profile_row>& all);

/// Gives a profile the hold for its next logo, if that is a managed key.
/// Errors: `not_found` if that is not a file of the profile's own channel.
waiting<result<void>> hold_logo(http_call& call, channel_key profile,
                                std::string logo);

} // namespace jindou::actors::http
