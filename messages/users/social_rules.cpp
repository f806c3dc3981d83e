#include "messages/users/social_rules.hpp"

#include "messages/basics/hash.hpp"
#include "messages/basics/hex.hpp"
#include "messages/basics/visible_text.hpp"
#include "messages/wire/sha256.hpp"

#include <algorithm>
#include <utility>

namespace jindou {

namespace {

/// Returns true if the claim is new.
bool take_claim(const std::optional<std::string>& claim, std::string& last,
                std::string& field) {
  if (!claim || *claim == last)
    return false;
  field = last = *claim;
  return true;
}

/// Cuts a text between two UTF-8 characters.
void shorten_name(std::string& x) {
  auto size = std::min(x.size(), keyed::profile_row::name_bytes_max);
  while (size > 0 && (static_cast<unsigned char>(x[size]) & 0xc0U) == 0x80)
    --size;
  x.resize(size);
}

} // namespace

errc may_leave(const member_facts& x) {
  if (!x.subscribed)
    return errc::not_subscribed;
  return x.user_group ? errc::none : errc::unsupported;
}

errc may_manage(const member_facts& x) {
  if (auto e = may_leave(x); e != errc::none)
    return e;
  if ((x.flags & command::channel_flags::ban) != 0)
    return errc::banned;
  if ((x.flags & command::channel_flags::disband) != 0)
    return errc::disbanded;
  if (x.role == keyed::member_role::member)
    return errc::not_allowed;
  return x.denied ? errc::denied : errc::none;
}

errc may_back_end_manage(const member_facts& x) {
  if (!x.user_group)
    return errc::unsupported;
  return x.is_disbanded() ? errc::disbanded : errc::none;
}

errc may_silence(const member_facts& by, const member_facts& target) {
  using keyed::member_role;
  if (auto e = may_manage(by); e != errc::none)
    return e;
  const auto is_above
    = target.role == member_role::member
      || (target.role != member_role::owner && by.role == member_role::owner);
  return is_above ? errc::none : errc::not_allowed;
}

errc may_disband(const member_facts& x) {
  if (x.is_disbanded())
    return may_leave(x);
  if (auto e = may_manage(x); e != errc::none)
    return e;
  return x.role == keyed::member_role::owner ? errc::none : errc::not_allowed;
}

errc may_join(const member_facts& x) {
  if (x.subscribed && x.user_group)
    return errc::none;
  if (!x.is_open() || x.member_count == 0 || x.is_disbanded()
      || (x.flags & command::channel_flags::ban) != 0)
    return errc::not_subscribed;
  return x.denied ? errc::denied : errc::none;
}

channel_key new_user_group(std::string_view owner,
                           std::string_view request_id) {
  constexpr std::size_t id_bytes = 12;
  const auto seed = (std::string{owner} + '\0').append(request_id);
  const auto hash = wire::sha256(as_bytes(seed));
  const auto stem = "g" + hex_of(std::span{hash}.first(id_bytes));
  const auto slot = slot_of(hash_of_user(owner));
  const auto start = hash64{}.add(channel_type::group).add(stem);
  // One suffix in 1,024 fits.
  for (std::uint64_t n = 0;; ++n)
    if (const auto suffix = std::to_string(n);
        slot_of(hash64{start}.add(suffix).value()) == slot)
      return {channel_type::group, stem + suffix};
}

command::profile_put profile_from_claims(const std::string& uid,
                                         std::optional<std::string> name,
                                         std::optional<std::string> picture,
                                         std::uint64_t issued_at_s) {
  if (name) {
    name = without_controls(*name);
    shorten_name(*name);
  }
  if (picture && picture->size() > keyed::profile_row::logo_bytes_max)
    picture.reset();
  return {{channel_type::person, uid},
          uid,
          {std::move(name), std::move(picture)},
          std::max<std::uint64_t>(issued_at_s, 1)};
}

keyed::profile_row changed_profile(keyed::profile_row row,
                                   const command::profile_put& x) {
  if (x.claimed_at_s == 0) {
    row.name = x.change.name.value_or(row.name);
    row.logo = x.change.logo.value_or(row.logo);
    row.extra = x.change.extra.value_or(row.extra);
    row.hide_presence = x.change.hide_presence.value_or(row.hide_presence);
  } else if (x.claimed_at_s >= row.claimed_at_s) {
    const auto renamed = take_claim(x.change.name, row.claimed_name, row.name);
    if (take_claim(x.change.logo, row.claimed_logo, row.logo) || renamed)
      row.claimed_at_s = x.claimed_at_s;
  }
  return row;
}

} // namespace jindou
