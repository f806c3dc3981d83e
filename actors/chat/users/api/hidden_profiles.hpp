#pragma once

#include "actors/http/api/http_call.hpp"
#include "messages/chat/groups/tables/social_tables.hpp"

#include <vector>

/// Applies `client-api.closed-on` to the profiles that a user reads.
namespace jindou::actors::http {

struct wanted_profile {
  channel_key of;
  /// The stored id of a channel in which the caller claims to have met the
  /// user. It may be empty.
  channel_key via = {};
};

/// Like `read_profiles`. The profile of a user who is hidden from the caller is
/// empty, like that of an unknown user. It checks no other kind of profile.
waiting<result<std::vector<keyed::profile_row>>>
read_visible_profiles(http_call& call, std::vector<wanted_profile> all);

} // namespace jindou::actors::http
