#include "actors/chat/groups/api/group_plan.hpp"

#include "actors/chat/groups/api/group_objections.hpp"
#include "actors/chat/groups/api/social_requests.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/json/sorted_json.hpp"
#include "messages/basics/channel_flags.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/groups/group_rule_names.hpp"
#include "messages/limits.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <span>
#include <utility>

namespace jindou::actors::http {

namespace {

namespace flags = command::channel_flags;

/// It is sorted, and has each uid once.
using uid_set = std::vector<std::string>;

uid_set uids_without(const uid_set& all, const uid_set& others) {
  uid_set res;
  std::ranges::set_difference(all, others, std::back_inserter(res));
  return res;
}

uid_set uids_in_both(const uid_set& x, const uid_set& y) {
  uid_set res;
  std::ranges::set_intersection(x, y, std::back_inserter(res));
  return res;
}

uid_set uids_in_either(const uid_set& x, const uid_set& y) {
  uid_set res;
  std::ranges::set_union(x, y, std::back_inserter(res));
  return res;
}

uid_set owner_as_set(const std::string& uid) {
  return uid.empty() ? uid_set{} : uid_set{uid};
}

uid_set users_with_roles_in(const group_request& x) {
  return uids_in_either(x.admins.value_or(uid_set{}),
                        owner_as_set(x.owner.value_or("")));
}

// -- the wanted group ---------------------------------------------------------

void put_wanted_lists(const group_request& x, group_state& to) {
  auto members
    = uids_in_either(x.members.value_or(to.members), users_with_roles_in(x));
  to.facts.member_count += members.size() - to.members.size();
  to.members = std::move(members);
  to.observers = uids_without(x.observers.value_or(to.observers), to.members);
  to.staff = x.staff.value_or(to.staff);
  // The request has put its own administrators and owner among the members.
  const auto has_left = [&x, &to](const std::string& uid) {
    return x.members && !std::ranges::binary_search(to.members, uid);
  };
  if (has_left(to.owner)
      || (x.admins && std::ranges::binary_search(*x.admins, to.owner)))
    to.owner.clear();
  to.owner = x.owner.value_or(to.owner);
  to.admins
    = uids_without(x.admins.value_or(to.admins), owner_as_set(to.owner));
  std::erase_if(to.admins, has_left);
}

/// /channel/set stores no value for a rule that already holds by default.
keyed::chosen_rules changed_group_rules(const group_request& x,
                                        const member_facts& group,
                                        bool lines_on) {
  auto res = x.rules;
  if (const auto old = group.rules.value_or(keyed::chosen_rules{});
      x.has_only_settings)
    return {res.on & ~old.on, res.off & ~old.off};
  for (const auto& one : named_group_rules)
    (one.holds_in(group, lines_on) ? res.on : res.off)
      &= ~static_cast<std::uint32_t>(one.rule);
  return res;
}

command::profile_change changed_group_profile(const group_request& x,
                                              const keyed::profile_row& old) {
  auto res = x.profile;
  if (res.name == old.name)
    res.name.reset();
  if (res.logo == old.logo)
    res.logo.reset();
  if (res.extra && is_same_json(*res.extra, old.extra))
    res.extra.reset();
  return res;
}

// -- the steps ----------------------------------------------------------------

class group_planner {
public:
  group_planner(const group_request& x, const group_state& before,
                bool lines_on)
      : request_(x),
        before_(before),
        profile_{x.channel, {}, changed_group_profile(x, before.profile)},
        rules_(changed_group_rules(x, before.facts, lines_on)),
        plan_{before} {
    put_wanted_lists(x, after_);
    after_.profile = changed_profile(before.profile, profile_);
    after_.labels = x.labels.value_or(before.labels);
    auto& facts = after_.facts;
    facts.flags = (facts.flags & ~x.flags_off) | x.flags_on | flags::exists
                  | (after_.staff.empty() ? 0 : flags::has_notes);
    facts.slow_seconds = x.slow_seconds.value_or(facts.slow_seconds);
    if (rules_ != keyed::chosen_rules{})
      facts.rules
        = facts.rules.value_or(keyed::chosen_rules{}).followed_by(rules_);
    plan_.former_staff = uids_without(before.staff, after_.staff);
    plan_.alerts_again = x.alert_again && turns_on(flags::alerts_observers);
  }

  std::optional<api_error> objection() const {
    if (auto why = objection_of_group(request_, before_.facts))
      return why;
    if (after_.observers.size() > keyed::observer_row::observers_max)
      return invalid_list("a group has at most 500 observers");
    if (after_.admins.size() > keyed::role_row::administrators_max)
      return social_error_of(errc::too_large,
                             "a group has at most 100 administrators");
    if (demotes_owner() && after_.facts.has(keyed::group_rule::succession))
      return social_error_of(errc::invalid_argument);
    return objection_to_new_users();
  }

  group_plan plan() && {
    if (turns_on(flags::exists) && !request_.has_only_settings)
      add(command::channel_put{group_, flags::exists, true});
    // Freezing is the first change and lifting it is the last, so no failure
    // lets a user write. For the same reason, the switches go off early and on
    // late.
    add_flag<command::group_freeze>(request_.flags_on & flags::frozen);
    add_flag<command::send_ban_put>(request_.flags_on & flags::chat_send_ban);
    add_switches(request_.flags_off, changed_slow_mode());
    // Staff read the notes while they can read the group. So their list shrinks
    // before the group gains users, and grows after it has lost users.
    const auto kept_staff = uids_in_both(before_.staff, after_.staff);
    if (kept_staff != before_.staff)
      add(command::staff_put{group_, kept_staff});
    add_description();
    add_moves();
    if (kept_staff != after_.staff)
      add(command::staff_put{group_, after_.staff});
    // It comes late, so that it also reaches a former member who now observes.
    if (plan_.alerts_again)
      add_flag<command::alerts_put>(flags::alerts_observers);
    add_switches(request_.flags_on, std::nullopt);
    add_flag<command::send_ban_put>(request_.flags_off & flags::chat_send_ban);
    add_flag<command::group_freeze>(request_.flags_off & flags::frozen);
    return std::move(plan_);
  }

private:
  static api_error invalid_list(std::string text) {
    return {400, "invalid_list", std::move(text)};
  }

  bool turns_on(std::uint32_t flag) const {
    return (after_.facts.flags & ~before_.facts.flags & flag) != 0;
  }

  /// True if the request takes the role away, and names no other owner.
  bool demotes_owner() const {
    return !before_.owner.empty() && after_.owner.empty()
           && (request_.owner
               || std::ranges::binary_search(after_.admins, before_.owner));
  }

  /// A user whom another call has stored can stay, whatever the uid is.
  std::optional<api_error> objection_to_new_users() const {
    constexpr std::size_t shown_bytes_max = 100;
    const auto fresh = uids_in_either(
      uids_without(uids_without(after_.members, before_.members),
                   before_.observers),
      uids_in_either(uids_without(after_.observers, before_.observers),
                     uids_without(after_.staff, before_.staff)));
    for (const auto& uid : fresh)
      if (has_special_characters(uid) || !is_speakable(uid))
        return invalid_list(
          json_text(uid.substr(0, shown_bytes_max))
          + " cannot log in: a uid must not contain @, #, & or control "
            "characters, nor end in ____cmd");
    return std::nullopt;
  }

  void add(command::any x) {
    plan_.steps.push_back(std::move(x));
  }

  /// It has no value unless the flag changes.
  std::optional<bool> change_of(std::uint32_t flag) const {
    if (((before_.facts.flags ^ after_.facts.flags) & flag) == 0)
      return std::nullopt;
    return turns_on(flag);
  }

  std::optional<std::uint32_t> changed_slow_mode() const {
    return request_.slow_seconds != before_.facts.slow_seconds
             ? request_.slow_seconds
             : std::nullopt;
  }

  /// Adds the one command of all new flags, for those of `some` that change.
  void add_switches(std::uint32_t some, std::optional<std::uint32_t> slow) {
    const auto mask
      = some & flags::switches & (before_.facts.flags ^ after_.facts.flags);
    if (mask != 0 || slow)
      add(command::flags_put{group_, mask, after_.facts.flags & mask,
                             request_.by, slow});
  }

  /// Adds the change of a flag that has its own command.
  template <class Command>
  void add_flag(std::uint32_t flag) {
    if (const auto on = change_of(flag))
      add(Command{group_, *on});
  }

  /// The name comes before the rules, so that no system line calls a new group
  /// renamed. The settings come before the members, so that nobody can write in
  /// a new read-only group.
  void add_description() {
    if (profile_.change != command::profile_change{})
      add(profile_);
    add_flag<command::alerts_put>(request_.flags_off & flags::alerts_observers);
    if (after_.labels != before_.labels)
      add(command::labels_put{group_, after_.labels});
    if (rules_ != keyed::chosen_rules{})
      add(command::group_rules_put{group_, rules_});
    add_flag<command::finality_put>(flags::final_messages);
    if (change_of(flags::read_only | flags::open).has_value())
      add(command::group_settings{group_, request_.by,
                                  change_of(flags::read_only),
                                  change_of(flags::open)});
  }

  void add_moves() {
    const auto joining = uids_without(after_.members, before_.members);
    const auto promoted = uids_in_both(joining, before_.observers);
    const auto observing = uids_without(after_.observers, before_.observers);
    const auto readers = uids_in_either(after_.members, after_.observers);
    // These two come first, because the observers have a limit.
    add_list<command::observers_remove>(
      uids_without(before_.observers, readers));
    add_members(promoted);
    // The alert must not reach the users above. New observers need it to get
    // the chat unread.
    if (!plan_.alerts_again)
      add_flag<command::alerts_put>(request_.flags_on
                                    & flags::alerts_observers);
    // An observer leaves the members before a new member can see them. Only the
    // owner waits for the roles, so that nobody else inherits the group.
    const auto late = uids_in_both(observing, owner_as_set(before_.owner));
    const auto early = uids_without(observing, late);
    add_demotions(uids_in_both(early, before_.admins));
    add_list<command::observers_add>(early);
    add_members(uids_without(joining, promoted));
    add_roles(uids_without(before_.admins, early));
    add_list<command::observers_add>(late);
    add_list<command::members_remove>(uids_without(before_.members, readers),
                                      command::list::subscriber);
  }

  void add_members(const uid_set& uids) {
    if (request_.unread)
      add_list<command::members_assign>(uids);
    else
      add_list<command::members_add>(uids, command::list::subscriber, false);
  }

  /// `fields` are those of the command between the channel and the uids.
  template <class Command>
  void add_list(std::span<const std::string> uids, auto... fields) {
    plan_.moves += uids.size();
    while (!uids.empty()) {
      const auto part
        = uids.first(std::min(uids.size(), limits::uids_per_command_max));
      add(Command{group_, fields..., {part.begin(), part.end()}});
      uids = uids.subspan(part.size());
    }
  }

  /// Demotions come before promotions, because the administrators have a limit.
  /// A new owner is first of all, which takes the role from the previous one.
  void add_roles(const uid_set& admins) {
    using keyed::member_role;
    if (!after_.owner.empty() && after_.owner != before_.owner)
      add_role(after_.owner, member_role::owner);
    if (demotes_owner()
        && !std::ranges::binary_search(after_.admins, before_.owner))
      add_role(before_.owner, member_role::member);
    add_demotions(uids_without(uids_without(admins, after_.admins),
                               owner_as_set(after_.owner)));
    for (const auto& uid : uids_without(after_.admins, before_.admins))
      add_role(uid, member_role::administrator);
  }

  /// Without `admins` in the request, they lose the role only by leaving.
  void add_demotions(const uid_set& uids) {
    if (request_.admins)
      for (const auto& uid : uids)
        add_role(uid, keyed::member_role::member);
  }

  void add_role(const std::string& uid, keyed::member_role role) {
    add(command::role_put{group_, {}, uid, role});
    ++plan_.role_changes;
  }

  const group_request& request_;
  const channel_key& group_ = request_.channel;
  const group_state& before_;
  command::profile_put profile_;
  keyed::chosen_rules rules_;
  group_plan plan_;
  group_state& after_ = plan_.after;
};

} // namespace

std::vector<std::string> users_named_in(const group_request& x) {
  return uids_in_either(users_with_roles_in(x),
                        x.observers.value_or(uid_set{}));
}

std::vector<std::string> newcomers_in(const group_request& x,
                                      const group_state& before) {
  const auto named = x.members ? uids_in_either(*x.members, users_named_in(x))
                               : users_named_in(x);
  return uids_without(uids_without(named, before.members), before.observers);
}

group_request without_users(group_request x,
                            const std::vector<std::string>& uids) {
  for (auto* list : {&x.members, &x.admins, &x.observers})
    if (auto& one = *list)
      one = uids_without(*one, uids);
  if (x.owner && std::ranges::binary_search(uids, *x.owner))
    x.owner.reset();
  return x;
}

result<group_plan, api_error>
plan_group(const group_request& x, const group_state& before, bool lines_on) {
  group_planner planner{x, before, lines_on};
  if (auto why = planner.objection())
    return *std::move(why);
  return std::move(planner).plan();
}

} // namespace jindou::actors::http
