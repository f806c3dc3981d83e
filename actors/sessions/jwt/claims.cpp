#include "actors/sessions/jwt/claims.hpp"

#include "actors/basics/net/trimmed.hpp"
#include "actors/sessions/rules/login_rules.hpp"
#include "messages/chat/users/revocation.hpp"
#include "messages/policy/guests.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::jwt {

namespace {

/// Larger numbers are no dates. A date in milliseconds is still below it, so
/// that common mistake gets a more helpful cause than `malformed`.
constexpr double date_max = 1e15;

std::optional<rejection> read_dates(const json_node& all, claims& to) {
  const auto* exp = all.find("exp");
  const auto* iat = all.find("iat");
  if (exp == nullptr || iat == nullptr)
    return rejection::missing_claim;
  const auto* nbf = all.find("nbf");
  const auto expires = date_in(*exp);
  const auto issued = date_in(*iat);
  const auto begins = nbf == nullptr ? issued : date_in(*nbf);
  if (!expires || !issued || !begins)
    return rejection::malformed;
  to.issued_s = *issued;
  to.not_before_s = std::max(*issued, *begins);
  to.expires_s = *expires;
  return std::nullopt;
}

/// The whole option counts too, because an audience can contain a comma.
bool names_audience(const json_node& claim, std::string_view list) {
  auto res = claim.lists(list);
  while (!res && !list.empty()) {
    const auto end = std::min(list.find(','), list.size());
    const auto one = trimmed(list.substr(0, end));
    res = !one.empty() && claim.lists(one);
    list.remove_prefix(std::min(end + 1, list.size()));
  }
  return res;
}

std::optional<rejection> check_parties(const json_node& all,
                                       const option_sections::jwt& rules) {
  if (!rules.issuer.empty() && all.text_of("iss") != rules.issuer)
    return rejection::wrong_issuer;
  const auto* audience = all.find(rules.audience_claim);
  if (!rules.audience.empty()
      && (audience == nullptr || !names_audience(*audience, rules.audience)))
    return rejection::wrong_audience;
  return std::nullopt;
}

/// The JSON parser replaces invalid text with U+FFFD, so different subjects
/// could get the same uid.
bool can_log_in(std::string_view uid) {
  wire::connect_frame x;
  x.uid = uid;
  return judge_login(x) == login_verdict::ask
         && uid.find("\xef\xbf\xbd") == std::string_view::npos;
}

/// A signer that writes 1 or "true" also wants the limit.
bool is_login_only(const json_node& all) {
  const auto* x = all.find("login_only");
  return x != nullptr && x->is != json_node::kind::null && x->text != "false"
         && x->text != "0";
}

/// The uid of a guest and its claim need each other. Otherwise a mistake of the
/// signer would give a guest the rights of a user.
std::optional<rejection> read_guest_groups(const json_node& all, claims& to) {
  const auto* groups = all.find("guest_of");
  if (is_guest(to.uid) != (groups != nullptr))
    return rejection::invalid_uid;
  if (groups == nullptr)
    return std::nullopt;
  if (groups->is != json_node::kind::array || groups->items.empty()
      || groups->items.size() > guest_groups_max)
    return rejection::malformed;
  for (const auto& x : groups->items) {
    if (x.is != json_node::kind::text)
      return rejection::malformed;
    to.guest_of.push_back(x.text);
  }
  return std::nullopt;
}

/// A guest has no profile.
void read_optional_claims(const json_node& all,
                          const option_sections::jwt& rules, claims& to) {
  to.login_only = is_login_only(all);
  if (is_guest(to.uid))
    return;
  if (const auto* x = all.find("device_level"))
    to.level = x->is == json_node::kind::number && x->text == "1"
                 ? device_level::master
                 : device_level::slave;
  if (!rules.name_claim.empty())
    to.name = all.text_of(rules.name_claim);
  if (!rules.picture_claim.empty())
    to.picture = all.text_of(rules.picture_claim);
}

} // namespace

std::optional<std::int64_t> date_in(const json_node& x) {
  const auto res = x.is == json_node::kind::number
                     ? parse_number<double>(x.text).value_or(-1)
                     : -1;
  if (res < 0 || res > date_max)
    return std::nullopt;
  return static_cast<std::int64_t>(res);
}

std::optional<std::string> uid_in(const json_node& all,
                                  const option_sections::jwt& rules) {
  const auto* x = all.find(rules.uid_claim);
  if (x != nullptr && x->is == json_node::kind::number
      && x->text.find_first_not_of("0123456789") == std::string::npos)
    return x->text;
  return all.text_of(rules.uid_claim);
}

std::string_view first_audience(const option_sections::jwt& rules) {
  const std::string_view all = rules.audience;
  const auto res = trimmed(all.substr(0, all.find(',')));
  return res.empty() ? all : res;
}

verdict parse_claims(std::string_view payload,
                     const option_sections::jwt& rules,
                     key_family signed_with) {
  const auto all = parse_object(payload);
  if (!all)
    return rejection::malformed;
  claims res;
  if (const auto wrong = read_dates(*all, res))
    return *wrong;
  if (res.expires_s - res.issued_s > whole_ms(rules.life_max) / 1'000)
    return rejection::life_too_long;
  if (const auto wrong = check_parties(*all, rules))
    return *wrong;
  if (signed_with != key_family::secret) {
    // A token that is not dated back is then from the future, and fails. It
    // would otherwise outlast a logout.
    res.issued_s += whole_ms(rules.iat_backdate) / 1'000;
    res.not_before_s = std::max(res.not_before_s, res.issued_s);
  }
  if (all->find(rules.uid_claim) == nullptr)
    return rejection::missing_claim;
  const auto uid = uid_in(*all, rules);
  if (!uid || !can_log_in(*uid))
    return rejection::invalid_uid;
  res.uid = *uid;
  if (const auto wrong = read_guest_groups(*all, res))
    return *wrong;
  read_optional_claims(*all, rules, res);
  return std::make_shared<const claims>(std::move(res));
}

std::optional<rejection> check_times(const claims& x, std::int64_t now_ms) {
  const auto now = now_ms / 1'000;
  if (now >= x.expires_s + jwt_leeway.count())
    return rejection::expired;
  if (now < x.not_before_s - jwt_leeway.count())
    return rejection::not_yet_valid;
  return std::nullopt;
}

std::optional<rejection> check_user(const claims& x, const user_view& view) {
  if (x.issued_s < view.revoked_s)
    return rejection::revoked;
  if ((view.channel_flags & command::channel_flags::ban) != 0)
    return rejection::banned;
  return std::nullopt;
}

std::int64_t connection_time_ms(const claims& x,
                                const option_sections::jwt& rules,
                                std::int64_t now_ms, std::uint32_t random) {
  return std::max((x.expires_s * 1'000) - now_ms,
                  whole_ms(rules.connection_time_min))
         + (random % (whole_ms(rules.close_jitter) + 1));
}

} // namespace jindou::actors::jwt
