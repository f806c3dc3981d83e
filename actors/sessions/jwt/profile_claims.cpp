#include "actors/sessions/jwt/profile_claims.hpp"

#include "messages/chat/groups/social_rules.hpp"
#include "messages/chat/users/revocation.hpp"
#include "messages/policy/guests.hpp"
#include "messages/tables/feature_rows.hpp"

#include <utility>

namespace jindou::actors::jwt {

namespace {

/// True if a word of `name` has the form `local@domain.tld`.
bool has_mail_address(std::string_view name) {
  for (auto at = name.find('@', 1); at != std::string_view::npos;
       at = name.find('@', at + 1)) {
    const auto domain = name.substr(at + 1, name.find(' ', at) - at - 1);
    const auto dot = domain.find('.', 1);
    if (name[at - 1] != ' ' && dot != std::string_view::npos
        && dot + 1 < domain.size())
      return true;
  }
  return false;
}

/// Every user can read a profile, and some providers put the e-mail address
/// into the name. An empty name removes an address that an earlier token has
/// published.
std::optional<std::string> name_to_publish(const claims& x,
                                           const user_view& view,
                                           const moderation::word_list* words) {
  if (x.name && !has_mail_address(*x.name)
      && line_for_name(x, view, words) == 0)
    return x.name;
  if (view.shows_claimed_name && has_mail_address(view.claimed_name))
    return "";
  return std::nullopt;
}

} // namespace

std::uint32_t line_for_name(const claims& x, const user_view& view,
                            const moderation::word_list* words) {
  if (words == nullptr || !x.name || *x.name == view.claimed_name)
    return 0;
  // The stored name is shorter, and has no control characters between words.
  const auto stored = profile_from_claims(x.uid, x.name, std::nullopt, 0);
  return words->line_for(stored.change.name.value_or(""));
}

std::optional<command::profile_put>
profile_update(const claims& x, const user_view& view,
               const moderation::word_list* words, std::int64_t now_ms) {
  const auto name = name_to_publish(x, view, words);
  if (!name && !x.picture)
    return std::nullopt;
  auto res = profile_from_claims(x.uid, name, x.picture,
                                 static_cast<std::uint64_t>(x.issued_s));
  // A token from a clock that was ahead must not outrank all later tokens.
  if (std::cmp_greater(view.claimed_at_s,
                       (now_ms / 1'000) + jwt_leeway.count()))
    res.claimed_at_s = view.claimed_at_s;
  const keyed::profile_row last{.channel = {},
                                .claimed_name = view.claimed_name,
                                .claimed_logo = view.claimed_logo,
                                .claimed_at_s = view.claimed_at_s};
  if (changed_profile(last, res) == last)
    return std::nullopt;
  return res;
}

std::optional<command::table_put> first_login_note(const claims& x,
                                                   const user_view& view) {
  if (!view.never_seen || is_guest(x.uid))
    return std::nullopt;
  auto res = keyed::put_row(keyed::last_seen_row{x.uid});
  keyed::keep_field(res, &keyed::last_seen_row::offline_s);
  return res;
}

} // namespace jindou::actors::jwt
