#include "actors/chat/invites/api/invite_rules.hpp"

#include "actors/basics/json/base64url.hpp"
#include "actors/chat/groups/api/social_requests.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/options.hpp"
#include "messages/policy/tenants.hpp"

#include <openssl/crypto.h>

#include <algorithm>
#include <utility>

namespace jindou::actors::http {

namespace {

using keyed::invite_row;

constexpr std::int64_t day_s = 86'400;
constexpr std::int64_t usual_lifetime_s = 7 * day_s;
constexpr std::int64_t lifetime_s_max = 365 * day_s;
constexpr std::size_t token_bytes_max = 2'048;

invite_token read_invite_token(json_fields& x) {
  const auto text = x.text("token", token_bytes_max);
  x.refuse_if(is_blank(text), "field token is needed");
  return parse_token(text);
}

} // namespace

std::string token_of(const channel_key& group, std::string_view secret) {
  return std::string{secret} + to_base64url(group.id);
}

invite_token parse_token(std::string_view text) {
  constexpr auto size = invite_row::secret_bytes;
  auto id
    = text.size() > size ? from_base64url(text.substr(size)) : std::nullopt;
  if (!id || !is_storable(*id))
    return {};
  return {{channel_type::group, *std::move(id)},
          std::string{text.substr(0, size)}};
}

new_invite parse_new_invite(json_fields& x) {
  new_invite res{read_named_channel(x), usual_lifetime_s,
                 read_setting(x, "needs_approval").value_or(false)};
  if (!x.json("expires_in", SIZE_MAX).empty())
    res.lifetime_s = x.number("expires_in", 1, lifetime_s_max);
  return res;
}

command::invite_drop parse_invite_drop(json_fields& x) {
  auto group = read_named_channel(x);
  auto token = read_invite_token(x);
  x.refuse_if(token.group.id != group.id, "the token is not one of this group");
  return {std::move(group), {}, std::move(token.secret)};
}

command::join_request_end parse_request_answer(json_fields& x) {
  command::join_request_end res{
    read_named_channel(x), {}, needed_name(x, "member_uid")};
  const auto approved = read_setting(x, "approved");
  x.refuse_if(!approved, "field approved is needed");
  res.approved = approved.value_or(false);
  return res;
}

invite_use parse_invite_preview(json_fields& x) {
  return {read_invite_token(x), x.user("login_uid")};
}

invite_use parse_invite_join(json_fields& x) {
  invite_use res{read_invite_token(x), needed_user(x, "login_uid")};
  need_valid_uid(x, res.uid);
  return res;
}

bool users_make_invites(const option_values& options) {
  return !options.client_api.closed_on || has_tenants(options);
}

result<std::string, api_error> tenant_of_invite(const option_values& options,
                                                const channel_key& group,
                                                std::string_view maker,
                                                std::string_view owner) {
  if (!maker.empty() && !users_make_invites(options))
    return not_allowed("only the back end can make a link, because "
                       "client-api.closed-on is on");
  if (!has_tenants(options))
    return std::string{};
  auto res = tenant_of(options, group.id);
  if (res.empty())
    res = tenant_of(options, maker.empty() ? owner : maker);
  if (res.empty())
    return not_allowed("a link needs a tenant. Begin the id of the group with "
                       "the tenant and client-api.tenant-separator");
  if (const auto own = tenant_of(options, maker); !own.empty() && own != res)
    return not_allowed("the group belongs to another tenant");
  return std::string{res};
}

const invite_row* repeated_invite(const invite_view& group,
                                  const invite_row& wanted) {
  constexpr std::uint64_t retry_ms_max = 60'000;
  const auto link = std::ranges::find_if(group.links, [&](const auto& x) {
    return x.maker == wanted.maker && x.tenant == wanted.tenant
           && x.needs_approval == wanted.needs_approval
           && x.expires_at <= wanted.expires_at
           && x.expires_at + retry_ms_max > wanted.expires_at;
  });
  return link == group.links.end() ? nullptr : &*link;
}

const invite_row* usable_invite(const option_values& options,
                                const invite_view& group, const invite_use& x) {
  const auto& secret = x.token.secret;
  const auto link = std::ranges::find_if(group.links, [&](const auto& one) {
    return one.secret.size() == secret.size()
           && CRYPTO_memcmp(one.secret.data(), secret.data(), secret.size())
                == 0;
  });
  if (link == group.links.end()
      || may_enter(group.facts, false) == errc::not_found)
    return nullptr;
  // The options can have changed since a user has made the link.
  if (!link->maker.empty()
      && (!users_make_invites(options)
          || (group.facts.user_group && !options.client_api.groups_on)))
    return nullptr;
  const auto is_foreign
    = has_tenants(options) && !x.uid.empty()
      && (link->tenant.empty() || link->tenant != tenant_of(options, x.uid));
  return is_foreign ? nullptr : &*link;
}

} // namespace jindou::actors::http
