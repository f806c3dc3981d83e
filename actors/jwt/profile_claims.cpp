#include "actors/jwt/profile_claims.hpp"

#include "messages/users/social_rules.hpp"

namespace jindou::actors::jwt {

std::optional<command::profile_put> profile_update(const claims& x,
                                                   const user_view& view) {
  if (!x.name && !x.picture)
    return std::nullopt;
  auto res = profile_from_claims(x.uid, x.name, x.picture,
                                 static_cast<std::uint64_t>(x.issued_s));
  const keyed::profile_row last{.channel = {},
                                .claimed_name = view.claimed_name,
                                .claimed_logo = view.claimed_logo,
                                .claimed_at_s = view.claimed_at_s};
  if (changed_profile(last, res) == last)
    return std::nullopt;
  return res;
}

} // namespace jindou::actors::jwt
