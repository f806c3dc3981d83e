#include "actors/chat/users/api/profile_rules.hpp"

#include "actors/http/api/json/sorted_json.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/policy/read_rule.hpp"

namespace jindou::actors::http {

bool has_met(const channel_key& via, const presence_facts& x) {
  return x.watcher_may_read
         && (x.has_written || (x.user_may_read && !has_two_ends(via)));
}

std::optional<api_error> objection_to_change(const keyed::profile_row& old,
                                             const command::profile_change& x,
                                             bool muted) {
  const auto logo = x.logo.value_or(old.logo);
  if (muted
      && (logo != old.logo || x.name.value_or(old.name) != old.name
          || !is_same_json(x.extra.value_or(old.extra), old.extra)))
    return not_allowed("a user who may not send cannot change a profile");
  // `hold_logo` checks the channel of a managed key.
  if (logo.empty() || logo == old.logo || is_managed_key(logo)
      || shown_type_of(logo, files_channel_of(old.channel)))
    return std::nullopt;
  return not_allowed("logo must be the key of a file that was uploaded to this "
                     "channel, because moderation.on is true");
}

} // namespace jindou::actors::http
