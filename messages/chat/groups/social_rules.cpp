#include "messages/chat/groups/social_rules.hpp"

#include "messages/basics/hash.hpp"
#include "messages/policy/audience.hpp"
#include "messages/text/hex.hpp"
#include "messages/text/visible_text.hpp"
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

using keyed::group_rule;
using keyed::member_role;

errc need_roles(const member_facts& x) {
  if (!x.subscribed)
    return errc::not_subscribed;
  if (x.is_frozen())
    return errc::frozen;
  return x.has_roles() ? errc::none : errc::unsupported;
}

errc need_rule(const member_facts& x, group_rule rule) {
  if (auto e = need_roles(x); e != errc::none)
    return e;
  return x.has(rule) ? errc::none : errc::vetoed;
}

errc need_administrator(const member_facts& x, group_rule rule) {
  const auto e = need_rule(x, rule);
  return e == errc::none ? may_manage(x) : e;
}

errc need_owner(const member_facts& x, group_rule rule) {
  if (auto e = need_administrator(x, rule); e != errc::none)
    return e;
  return x.role == member_role::owner ? errc::none : errc::not_allowed;
}

bool is_kept_out(const member_facts& x) {
  constexpr auto entry = policy::occasion::own_entry;
  return x.observer
         || (x.barred && policy::prevents({policy::sanction::bar}, entry))
         || (x.denied && policy::prevents({policy::sanction::silence}, entry));
}

errc may_undo(policy::imposed_sanction x) {
  return prevents(x, policy::occasion::undo_by_administrator) ? errc::vetoed
                                                              : errc::none;
}

/// The previous owner can retry a handover, although it has lost the role. In a
/// group with its own id, any other such success would reveal a member.
bool is_role_retry(const command::role_put& x, const member_facts& by,
                   const member_facts& target) {
  return target.subscribed && target.role == x.role
         && (x.by.empty() || by.user_group || x.role == member_role::owner);
}

} // namespace

void shorten_name(std::string& x) {
  auto size = std::min(x.size(), keyed::profile_row::name_bytes_max);
  while (size > 0 && (static_cast<unsigned char>(x[size]) & 0xc0U) == 0x80)
    --size;
  x.resize(size);
}

std::uint64_t members_max_of(const member_facts& x) {
  // The largest size that is measured. Replicas apply it, so it cannot change.
  constexpr std::uint64_t with_own_id = 100'000;
  return x.user_group ? command::group_members_max : with_own_id;
}

errc may_manage(const member_facts& x) {
  if (auto e = need_roles(x); e != errc::none)
    return e;
  if ((x.flags & command::channel_flags::ban) != 0)
    return errc::banned;
  if ((x.flags & command::channel_flags::disband) != 0)
    return errc::disbanded;
  if (x.role == member_role::member)
    return errc::not_allowed;
  return x.denied ? errc::denied : errc::none;
}

errc may_change_members(const member_facts& x) {
  return need_administrator(x, group_rule::admins_change_members);
}

errc may_change_profile(const member_facts& x) {
  return need_administrator(x, group_rule::admins_change_profile);
}

errc may_set_roles(const member_facts& x) {
  return need_owner(x, group_rule::owner_sets_roles);
}

errc may_leave(const member_facts& x) {
  return need_rule(x, group_rule::members_leave);
}

errc may_back_end_manage(const member_facts& x) {
  if (!x.user_group && !x.takes_roles)
    return errc::unsupported;
  return x.is_disbanded() ? errc::disbanded : errc::none;
}

errc may_silence(const member_facts& by, const member_facts& target,
                 bool silenced) {
  if (auto e = may_manage(by); e != errc::none)
    return e;
  const auto is_above
    = target.role == member_role::member
      || (target.role != member_role::owner && by.role == member_role::owner);
  if (!is_above)
    return errc::not_allowed;
  return silenced
           ? errc::none
           : may_undo({policy::sanction::silence, target.denied_by_back_end});
}

errc may_bar(const command::bar_put& x, const member_facts& by,
             const member_facts& target,
             std::optional<policy::imposed_sanction> old) {
  if (x.barred && (x.uid.empty() || !is_public_group(x.channel, by.flags)))
    return errc::unsupported;
  if (x.by.empty())
    return errc::none;
  if (!x.barred) {
    const auto e = may_manage(by);
    return e == errc::none && old ? may_undo(*old) : e;
  }
  const auto e = may_silence(by, target, true);
  return e == errc::none && target.subscribed ? may_change_members(by) : e;
}

errc may_put_role(const command::role_put& x, const member_facts& by,
                  const member_facts& target) {
  const auto by_user = !x.by.empty();
  if (auto e = need_rule(by, group_rule::owner_sets_roles);
      by_user && e != errc::none)
    return e;
  if (!by.user_group && !by.takes_roles)
    return errc::unsupported;
  if (is_role_retry(x, by, target))
    return errc::none;
  if (by.is_disbanded())
    return errc::disbanded;
  if (by_user && by.role != member_role::owner)
    return errc::not_allowed;
  if (auto e = may_set_roles(by); by_user && e != errc::none)
    return e;
  if (!target.subscribed)
    return errc::not_found;
  const auto needs_owner = by_user || by.has(group_rule::succession);
  return target.role == member_role::owner && needs_owner
           ? errc::invalid_argument
           : errc::none;
}

errc may_disband(const member_facts& x) {
  return x.is_disbanded() ? need_rule(x, group_rule::owner_disbands)
                          : need_owner(x, group_rule::owner_disbands);
}

errc may_join(const member_facts& x) {
  if (x.subscribed && (x.user_group || x.is_open()))
    return errc::none;
  if (!x.is_open() || x.member_count == 0 || x.is_disbanded()
      || (x.flags & command::channel_flags::ban) != 0)
    return errc::not_subscribed;
  if (x.is_frozen())
    return errc::frozen;
  return is_kept_out(x) ? errc::denied : errc::none;
}

errc may_invite(std::string_view by, const member_facts& x) {
  return by.empty() ? may_back_end_manage(x) : may_change_members(x);
}

errc may_enter(const member_facts& x, bool is_barred) {
  if (x.is_disbanded() || (x.flags & command::channel_flags::ban) != 0
      || (x.user_group && x.member_count == 0))
    return errc::not_found;
  if (x.subscribed)
    return errc::none;
  if (is_barred || is_kept_out(x))
    return errc::denied;
  if (x.is_frozen())
    return errc::frozen;
  return x.member_count < members_max_of(x) ? errc::none : errc::too_large;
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
