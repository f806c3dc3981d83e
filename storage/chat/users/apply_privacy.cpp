#include "messages/basics/try.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/chat/groups/rules/apply_social.hpp"
#include "storage/state/rules/apply_tables.hpp"
#include "storage/state/rules/applying.hpp"

#include <algorithm>
#include <set>
#include <vector>

// Applies blocks, and the daily limits of new contacts and invitations.

namespace jindou::storage {

namespace {

/// Takes the time of an entry. `log_time` would stay on one day for long after
/// a clock was set too far.
constexpr std::uint64_t day_of_charge(std::uint64_t time_ms) {
  return time_ms / 86'400'000;
}

} // namespace

result<void> social_rules::on(const command::block_put& x) {
  constexpr auto deny = command::list::deny;
  if (x.uid.empty() || x.target.empty())
    return refuse(errc::invalid_argument);
  if (!x.blocked)
    return lists_.on(command::members_remove{x.channel(), deny, {x.target}});
  TRY(found, state_.channels().find(channel_type::person, x.uid));
  if (const auto* of = found;
      of != nullptr
      && of->row.counts[static_cast<std::size_t>(deny)] >= x.entries_max) {
    TRY(listed, state_.rows().has<member_row>(of->row.chan_no, deny, x.target));
    if (!listed)
      return refuse(errc::too_large);
  }
  return lists_.on(command::members_add{x.channel(), deny, false, {x.target}});
}

result<void> table_rules::on(const command::contacts_charge& x) {
  using keyed::new_contact_row;
  std::set<std::string> fresh{x.peers.begin(), x.peers.end()};
  if (x.uid.empty() || fresh.contains(""))
    return refuse(errc::invalid_argument);
  TRY(known, state_.rows().list(rows_with<new_contact_row>(x.uid)));
  const auto day = day_of_charge(head_.time);
  if (!known.empty() && known.front().day != day) {
    state_.rows().drop<new_contact_row>(x.uid);
    known.clear();
  }
  for (const auto& one : known)
    fresh.erase(one.peer);
  if (!fresh.empty() && known.size() + fresh.size() > x.contacts_max)
    return refuse(errc::too_many_contacts);
  for (const auto& peer : fresh)
    state_.rows().put(new_contact_row{x.uid, peer, day});
  res_.changed = static_cast<std::uint32_t>(fresh.size());
  return {};
}

result<void> table_rules::on(const command::invitations_charge& x) {
  using keyed::invitation_row;
  const std::set<std::string> peers{x.peers.begin(), x.peers.end()};
  if (x.uid.empty() || x.group.id.empty() || peers.contains(""))
    return refuse(errc::invalid_argument);
  const auto day = day_of_charge(head_.time);
  TRY(first, state_.rows().list(rows_with<invitation_row>(x.uid), 1));
  if (!first.empty() && first.front().day != day)
    state_.rows().drop<invitation_row>(x.uid);
  std::vector<invitation_row> fresh;
  for (const auto& peer : peers) {
    TRY(known, state_.rows().list(rows_with<invitation_row>(x.uid, peer)));
    if (std::ranges::count(known, x.group, &invitation_row::channel) != 0)
      continue;
    if (known.size() >= x.groups_max)
      return refuse(errc::too_many_contacts);
    fresh.push_back({x.uid, peer, x.group, day});
  }
  for (const auto& row : fresh)
    state_.rows().put(row);
  res_.changed = static_cast<std::uint32_t>(fresh.size());
  return {};
}

} // namespace jindou::storage
