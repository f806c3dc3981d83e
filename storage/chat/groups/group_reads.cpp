#include "storage/chat/groups/group_reads.hpp"

#include "messages/basics/notes_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/conversations/alert_tables.hpp"
#include "messages/chat/groups/tables/group_version_row.hpp"
#include "messages/chat/groups/tables/staff_row.hpp"
#include "storage/chat/groups/observer_reads.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/state/reads/table_reads.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

/// The store can lack the table of a later feature level.
template <class Row>
result<std::vector<Row>> rows_of_group(state& in, const channel_key& group) {
  if (in.mark().feature_level < Row::declared.level)
    return std::vector<Row>{};
  return in.rows().list(rows_with<Row>(group));
}

result<void> add_group_description(state& in, const channel_key& group,
                                   group_state& to) {
  TRY(profile, rows_of_group<keyed::profile_row>(in, group));
  if (!profile.empty())
    to.profile = std::move(profile.front());
  if ((to.facts.flags & command::channel_flags::labelled) == 0)
    return {};
  TRY(labels, labels_of(in.rows(), group));
  to.labels = std::move(labels);
  return {};
}

result<void> add_group_members(state& in, const fetch_group& what,
                               chan_t chan_no, group_state& to) {
  constexpr auto list = command::list::subscriber;
  constexpr auto most = fetch_group::members_max;
  TRY(page, members_after(in.rows(), chan_no, list, what.after, most + 1));
  for (auto& x : page)
    to.members.push_back(std::move(x.uid));
  if (to.members.size() <= most)
    return {};
  to.members.pop_back();
  to.page_end = to.members.back();
  for (const auto& uid : what.named) {
    TRY(has, in.rows().has<member_row>(chan_no, list, uid));
    if (has)
      to.members.push_back(uid);
  }
  std::ranges::sort(to.members);
  to.members.erase(std::ranges::unique(to.members).begin(), to.members.end());
  return {};
}

result<void> add_short_lists(state& in, const channel_row& of,
                             group_state& to) {
  TRY(roles, rows_of_group<keyed::role_row>(in, of.key));
  for (auto& x : roles)
    if (x.role == keyed::member_role::owner)
      to.owner = std::move(x.uid);
    else
      to.admins.push_back(std::move(x.uid));
  TRY(observers, observers_of(in, of));
  to.observers = std::move(observers);
  TRY(staff, rows_of_group<keyed::staff_row>(in, of.key));
  for (auto& x : staff)
    to.staff.push_back(std::move(x.uid));
  return {};
}

result<void> add_group_version(state& in, const channel_key& group,
                               group_state& to) {
  if (in.mark().feature_level < ninth_feature_level)
    return {};
  const auto ticket = ticket_of_notes(group, to.facts.flags);
  const auto version = stored_version_of(
    in, ticket.empty() ? group : channel_key{group.type, std::string{ticket}});
  const auto is_due = in.rows().has<keyed::due_alert_row>(group);
  // Both reads come first, so that one attempt finds the missing pages of both.
  TRY(version);
  TRY(is_due);
  to.stored_version = *version;
  to.has_due_alerts = *is_due;
  return {};
}

} // namespace

result<std::uint64_t> stored_version_of(state& in, const channel_key& group) {
  TRY(row, in.rows().find<keyed::group_version_row>(group));
  return row.value_or(keyed::group_version_row{}).version;
}

result<group_state> view_of(const fetch_group& what, state& of) {
  const auto& group = what.channel;
  TRY(facts, member_facts_of(of, group, {}));
  TRY(found, of.channels().find(group.type, group.id));
  group_state res{facts};
  TRY(add_group_description(of, group, res));
  TRY(add_group_version(of, group, res));
  if (found != nullptr) {
    TRY(add_group_members(of, what, found->row.chan_no, res));
    TRY(add_short_lists(of, found->row, res));
  }
  return res;
}

} // namespace jindou::storage
