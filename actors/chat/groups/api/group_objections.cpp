#include "actors/chat/groups/api/group_objections.hpp"

#include "actors/chat/groups/api/social_requests.hpp"
#include "messages/basics/channel_flags.hpp"
#include "messages/basics/notes_id.hpp"

namespace jindou::actors::http {

namespace {

namespace flags = command::channel_flags;

/// False if the request has only settings that matter in a disbanded group too.
bool needs_living_group(const group_request& x) {
  return ((x.flags_on | x.flags_off)
          & flags::settable_by(flags::setter::administrators))
           != 0
         || x.rules != keyed::chosen_rules{} || x.slow_seconds.has_value();
}

std::optional<api_error> objection_to_settings(const group_request& x,
                                               const member_facts& group) {
  const auto exists = group.user_group || group.takes_roles;
  if (!ticket_of_notes(x.channel).empty()
      && (!exists || (group.flags & flags::notes) != 0))
    return social_error_of(errc::reserved_for_notes);
  if (!exists)
    return not_allowed("only a group that exists has settings");
  if (group.is_disbanded() && needs_living_group(x))
    return social_error_of(errc::disbanded);
  return std::nullopt;
}

} // namespace

std::optional<api_error> objection_of_group(const group_request& x,
                                            const member_facts& group) {
  if (flags::is_erasing(group.flags))
    return unavailable_for(errc::group_erasing);
  if (x.has_only_settings)
    return objection_to_settings(x, group);
  if (group.is_disbanded())
    return api_error{409, "channel_disbanded", "the group is disbanded"};
  return std::nullopt;
}

} // namespace jindou::actors::http
