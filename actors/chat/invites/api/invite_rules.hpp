#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/chat/invites/fetch_invites.hpp"
#include "messages/chat/invites/invite_commands.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace jindou {
struct option_values;
} // namespace jindou

/// The requests for invitation links, and their rules that depend on options,
/// which a replica cannot apply. Pure.
namespace jindou::actors::http {

/// What the token of a link says. Both are empty if it is malformed.
struct invite_token {
  channel_key group = {};
  std::string secret = {};
};

/// A token has only characters that a URL takes as they are.
std::string token_of(const channel_key& group, std::string_view secret);
invite_token parse_token(std::string_view text);

/// POST /channel/invite_add.
struct new_invite {
  channel_key channel;
  std::uint64_t lifetime_s = 0;
  bool needs_approval = false;
};

new_invite parse_new_invite(json_fields& x);

/// POST /channel/invite_remove and /channel/request_answer.
command::invite_drop parse_invite_drop(json_fields& x);
command::join_request_end parse_request_answer(json_fields& x);

/// POST /invite/preview and /invite/join. Only a preview can lack the user.
struct invite_use {
  invite_token token;
  std::string uid;
};

invite_use parse_invite_preview(json_fields& x);
invite_use parse_invite_join(json_fields& x);

/// False in a closed service, in which a user meets only those whom the back
/// end has chosen. The users of one tenant may all meet.
bool users_make_invites(const option_values& options);

/// Returns the tenant of a new link, or "" if the service has no tenants.
/// `maker` is "" for the back end.
/// Errors: status 403 if the link would work for nobody.
result<std::string, api_error> tenant_of_invite(const option_values& options,
                                                const channel_key& group,
                                                std::string_view maker,
                                                std::string_view owner);

/// Returns the link that an earlier attempt of the same call has made, or null.
const keyed::invite_row* repeated_invite(const invite_view& group,
                                         const keyed::invite_row& wanted);

/// Returns the link of the token, or null if it does not work for that user.
const keyed::invite_row* usable_invite(const option_values& options,
                                       const invite_view& group,
                                       const invite_use& x);

} // namespace jindou::actors::http
