#include "storage/state/reads/invite_reads.hpp"

#include "messages/tables/command_tables.hpp"
#include "messages/tables/evidence_tables.hpp"
#include "messages/users/erasure_job.hpp"
#include "storage/state/reads/social_reads.hpp"

#include <utility>

namespace jindou::storage {

namespace {

using keyed::join_request_row;

/// A maker who is only silenced, or whose group is frozen, keeps the links.
result<bool> has_maker(state& in, const keyed::invite_row& x) {
  if (x.maker.empty())
    return true;
  const auto maker = member_facts_of(in, x.channel, x.maker);
  if (!maker)
    return maker.error();
  return maker->role != keyed::member_role::member
         && maker->has(keyed::group_rule::admins_change_members);
}

result<void> add_links(state& in, const fetch_invites& what, invite_view& to) {
  auto all = in.rows().list(rows_with<keyed::invite_row>(what.channel));
  if (!all)
    return all.error();
  for (auto& x : *all) {
    const auto works = x.expires_at > what.now ? has_maker(in, x) : false;
    if (!works)
      return works.error();
    if (*works)
      to.links.push_back(std::move(x));
  }
  return {};
}

/// A user whom somebody has added meanwhile waits no longer.
result<void> add_waiting_requests(state& in, const fetch_invites& what,
                                  invite_view& to) {
  const auto& group = what.channel;
  auto all = in.rows().list(rows_with<join_request_row>(group));
  if (!all || all->empty())
    return all ? result<void>{} : all.error();
  const auto found = in.channels().find(group.type, group.id);
  if (!found || *found == nullptr)
    return found ? result<void>{} : found.error();
  const auto chan_no = (*found)->row.chan_no;
  std::erase_if(*all, [&what](const join_request_row& x) {
    return x.declined || x.has_expired(what.now);
  });
  for (auto& x : *all) {
    const auto is_member
      = in.rows().has<member_row>(chan_no, command::list::subscriber, x.uid);
    if (!is_member)
      return is_member.error();
    if (!*is_member)
      to.requests.push_back(std::move(x));
  }
  return {};
}

/// The memberships also show the removals that have left no row: those by a
/// reset, from a group without roles, or beyond the limit of such rows.
result<bool> was_removed(state& in, const channel_key& group,
                         const std::string& uid) {
  if (const auto named = has_removal(in, group, uid); !named || *named)
    return named;
  auto was_member = in.rows().has<keyed::membership_row>(group, uid);
  if (!was_member || !*was_member)
    return was_member;
  const auto is_free = in.rows().has<keyed::own_move_row>(group, uid);
  return is_free ? result<bool>{!*is_free} : is_free;
}

result<void> add_applicant(state& in, const fetch_invites& what,
                           invite_view& to) {
  if (to.facts.subscribed)
    return {};
  const auto removed = was_removed(in, what.channel, what.uid);
  auto asked = in.rows().find<join_request_row>(what.channel, what.uid);
  if (!removed || !asked)
    return removed ? asked.error() : removed.error();
  to.is_barred = *removed;
  if (auto& row = *asked; row && !row->has_expired(what.now)) {
    to.is_barred = to.is_barred || row->declined;
    if (!row->declined)
      to.requests.push_back(*std::move(row));
  }
  return {};
}

} // namespace

result<bool> has_removal(state& in, const channel_key& group,
                         const std::string& uid) {
  auto res = in.rows().has<keyed::removed_member_row>(group, uid);
  if (!res || *res || in.mark().feature_level < fifth_feature_level)
    return res;
  return in.rows().has<keyed::kept_removal_row>(group, erasure_key(uid));
}

result<invite_view> view_of(const fetch_invites& what, state& of) {
  const auto facts = member_facts_of(of, what.channel, what.uid);
  if (!facts)
    return facts.error();
  invite_view res{*facts};
  if (of.mark().feature_level < tenth_feature_level)
    return res;
  auto done = add_links(of, what, res);
  if (done)
    done = what.uid.empty() ? add_waiting_requests(of, what, res)
                            : add_applicant(of, what, res);
  if (!done)
    return done.error();
  return res;
}

} // namespace jindou::storage
