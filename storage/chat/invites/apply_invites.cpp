#include "messages/basics/try.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/chat/groups/rules/apply_joins.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/chat/invites/invite_reads.hpp"
#include "storage/state/rules/apply_tables.hpp"

#include <algorithm>

// The rules of the commands of `invite_commands.hpp`.

namespace jindou::storage {

namespace {

using keyed::invite_row;
using keyed::join_request_row;

result<errc> objection_to_inviter(state& in, const channel_key& group,
                                  const std::string& by) {
  TRY(facts, member_facts_of(in, group, by));
  if ((facts.flags & command::channel_flags::notes) != 0)
    return errc::reserved_for_notes;
  return may_invite(by, facts);
}

errc objection_to_link(const invite_view& x, const std::string& uid,
                       const std::string& secret, bool needs_approval) {
  const auto link = std::ranges::find(x.links, secret, &invite_row::secret);
  if (uid.empty() || link == x.links.end()
      || link->needs_approval != needs_approval)
    return errc::not_found;
  return may_enter(x.facts, x.is_barred);
}

/// A link can go in many ways, such as the erasure of its maker.
result<void> drop_unused_ban_counts(state& in, const channel_key& group) {
  using keyed::invite_bans_row;
  if (in.mark().feature_level < eleventh_feature_level)
    return {};
  TRY(all, in.rows().list(rows_with<invite_bans_row>(group)));
  for (const auto& x : all) {
    TRY(is_used, in.rows().has<invite_row>(group, x.secret));
    if (!is_used)
      in.rows().drop<invite_bans_row>(group, x.secret);
  }
  return {};
}

/// Deletes the expired requests. If the table is still full, the oldest
/// declined one goes too.
result<void> make_room_for_request(state& in, const channel_key& group,
                                   std::uint64_t now) {
  TRY(all, in.rows().list(rows_with<join_request_row>(group)));
  std::ranges::stable_sort(all, {}, &join_request_row::time);
  auto count = all.size();
  for (const auto& x : all)
    if (x.has_expired(now)
        || (x.declined
            && count >= join_request_row::declared.rows_per_owner_max)) {
      in.rows().drop<join_request_row>(group, x.uid);
      --count;
    }
  return {};
}

} // namespace

// -- links --------------------------------------------------------------------

result<void> drop_ended_links(state& in, const channel_key& group,
                              std::uint64_t now) {
  TRY(all, in.rows().list(rows_with<invite_row>(group)));
  for (const auto& x : all) {
    TRY(is_live, is_live_link(in, x, now));
    if (!is_live)
      in.rows().drop<invite_row>(group, x.secret);
  }
  return {};
}

result<void> join_rules::on(const command::invite_put& x) {
  REFUSE_IF(objection_to_inviter(state_, x.channel, x.by));
  TRY(drop_ended_links(state_, x.channel, head_.time));
  TRY(drop_unused_ban_counts(state_, x.channel));
  return table_rules{state_, head_, res_}.on(keyed::put_row(invite_row{
    x.channel, x.secret, x.by, x.tenant, x.expires_at, x.needs_approval}));
}

result<void> join_rules::on(const command::invite_drop& x) {
  REFUSE_IF(objection_to_inviter(state_, x.channel, x.by));
  auto& rows = state_.rows();
  TRY(exists, rows.has<invite_row>(x.channel, x.secret));
  TRY(requests, rows.list(rows_with<join_request_row>(x.channel)));
  res_.changed = exists ? 1 : 0;
  if (exists)
    rows.drop<invite_row>(x.channel, x.secret);
  std::erase_if(requests, [&x](const join_request_row& one) {
    return one.declined || one.secret != x.secret;
  });
  for (const auto& one : requests) {
    rows.drop<join_request_row>(x.channel, one.uid);
    marks_.observer(chat_change::kind::profile, x.channel, one.uid);
  }
  return requests.empty() ? result<void>{} : notify_administrators(x.channel);
}

result<void> join_rules::on(const command::invite_join& x) {
  TRY(now, view_of(fetch_invites{x.channel, x.uid, head_.time}, state_));
  if (const auto e = objection_to_link(now, x.uid, x.secret, false);
      e != errc::none || now.facts.subscribed)
    return refuse(e);
  return admit(x.channel, x.uid, x.uid);
}

// -- requests -----------------------------------------------------------------

result<void> join_rules::on(const command::join_request_put& x) {
  TRY(now, view_of(fetch_invites{x.channel, x.uid, head_.time}, state_));
  if (const auto e = objection_to_link(now, x.uid, x.secret, true);
      e != errc::none || now.facts.subscribed || !now.requests.empty())
    return refuse(e);
  TRY(make_room_for_request(state_, x.channel, head_.time));
  TRY((table_rules{state_, head_, res_}.on(
    keyed::put_row(join_request_row{x.channel, x.uid, x.secret}))));
  if (res_.error != errc::none)
    return {};
  TRY(notify_administrators(x.channel));
  return social_.add_event(
    {.channel = x.channel, .kind = "join_requested", .operator_uid = x.uid},
    {x.uid});
}

result<void> join_rules::on(const command::join_request_end& x) {
  REFUSE_IF(objection_to_inviter(state_, x.channel, x.by));
  if (x.uid.empty())
    return refuse(errc::not_found);
  TRY(now, view_of(fetch_invites{x.channel, x.uid, head_.time}, state_));
  // The answer can be a retry.
  const auto is_done = x.approved ? now.facts.subscribed : now.is_barred;
  if (now.requests.empty())
    return refuse(is_done ? errc::none : errc::not_found);
  if (x.approved)
    REFUSE_IF(may_enter(now.facts, now.is_barred));
  TRY(notify_administrators(x.channel));
  if (x.approved)
    return admit(x.channel, x.uid, x.by);
  state_.rows().put(join_request_row{x.channel, x.uid, {}, head_.time, true});
  marks_.observer(chat_change::kind::profile, x.channel, x.uid);
  res_.changed = 1;
  return {};
}

/// The other members get no notice, because it would make each of them call.
result<void> join_rules::notify_administrators(const channel_key& of) {
  TRY(roles, state_.rows().list(rows_with<keyed::role_row>(of)));
  for (const auto& x : roles)
    marks_.observer(chat_change::kind::profile, of, x.uid);
  return {};
}

} // namespace jindou::storage
