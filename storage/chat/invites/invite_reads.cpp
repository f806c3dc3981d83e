#include "storage/chat/invites/invite_reads.hpp"

#include "messages/basics/try.hpp"
#include "storage/chat/groups/sanction_reads.hpp"
#include "storage/chat/groups/social_reads.hpp"

#include <utility>

namespace jindou::storage {

namespace {

using keyed::join_request_row;

result<void> add_links(state& in, const fetch_invites& what, invite_view& to) {
  TRY(all, in.rows().list(rows_with<keyed::invite_row>(what.channel)));
  for (auto& x : all) {
    TRY(works, is_live_link(in, x, what.now));
    if (works)
      to.links.push_back(std::move(x));
  }
  return {};
}

/// A user whom somebody has added, barred or silenced meanwhile waits no
/// longer.
result<void> add_waiting_requests(state& in, const fetch_invites& what,
                                  invite_view& to) {
  const auto& group = what.channel;
  TRY(all, in.rows().list(rows_with<join_request_row>(group)));
  std::erase_if(all, [&what](const join_request_row& x) {
    return x.declined || x.has_expired(what.now);
  });
  if (all.empty())
    return {};
  TRY(found, in.channels().find(group.type, group.id));
  if (found == nullptr)
    return {};
  const auto chan_no = found->row.chan_no;
  for (auto& x : all) {
    TRY(is_member,
        in.rows().has<member_row>(chan_no, command::list::subscriber, x.uid));
    TRY(sanctions, sanctions_among(in, group, {&x.uid, 1}));
    if (!is_member && sanctions.empty())
      to.requests.push_back(std::move(x));
  }
  return {};
}

result<void> add_applicant(state& in, const fetch_invites& what,
                           invite_view& to) {
  if (to.facts.subscribed)
    return {};
  const auto found = exclusion_of(in, what.channel, what.uid, what.now);
  auto asked = in.rows().find<join_request_row>(what.channel, what.uid);
  TRY(found); // after both reads, to find all missing pages
  TRY(asked);
  const auto& exclusion = *found;
  to.is_barred = exclusion && prevents(*exclusion, policy::occasion::own_entry);
  if (auto& row = *asked; row && !row->declined && !row->has_expired(what.now))
    to.requests.push_back(*std::move(row));
  return {};
}

} // namespace

result<bool> is_live_link(state& in, const keyed::invite_row& x,
                          std::uint64_t now) {
  if (x.expires_at <= now)
    return false;
  TRY(maker, member_facts_of(in, x.channel, x.maker));
  if (in.mark().feature_level >= eleventh_feature_level
      && (maker.is_disbanded()
          || (maker.user_group && maker.member_count == 0)))
    return false;
  return x.maker.empty()
         || (maker.role != keyed::member_role::member
             && maker.has(keyed::group_rule::admins_change_members));
}

result<invite_view> view_of(const fetch_invites& what, state& of) {
  TRY(facts, member_facts_of(of, what.channel, what.uid));
  invite_view res{facts};
  if (of.mark().feature_level < tenth_feature_level)
    return res;
  TRY(add_links(of, what, res));
  TRY(what.uid.empty() ? add_waiting_requests(of, what, res)
                       : add_applicant(of, what, res));
  return res;
}

} // namespace jindou::storage
