#include "actors/sessions/jwt/own_claims.hpp"

#include "actors/sessions/jwt/claims.hpp"
#include "messages/wire/json/json_text.hpp"

#include <algorithm>

namespace jindou::actors::jwt {

std::chrono::seconds own_token_life(const option_sections::jwt& rules) {
  return std::min(std::chrono::seconds{3'600},
                  std::chrono::floor<std::chrono::seconds>(rules.life_max));
}

std::string own_claims(const option_sections::jwt& rules, std::string_view uid,
                       std::int64_t now_s, std::string_view name) {
  wire::json_object res;
  res.text("sub", uid).number("iat", now_s);
  res.number("exp", now_s + own_token_life(rules).count());
  if (rules.uid_claim != "sub")
    res.text(rules.uid_claim, uid);
  if (!rules.issuer.empty())
    res.text("iss", rules.issuer);
  if (!rules.audience.empty())
    res.text(rules.audience_claim, first_audience(rules));
  if (!name.empty() && !rules.name_claim.empty() && rules.name_claim != "sub"
      && rules.name_claim != rules.uid_claim)
    res.text(rules.name_claim, name);
  return res.end();
}

} // namespace jindou::actors::jwt
