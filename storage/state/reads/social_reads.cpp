#include "storage/state/reads/social_reads.hpp"

#include <utility>

namespace jindou::storage {

result<member_facts> member_facts_of(state& in, const channel_key& channel,
                                     std::string_view uid) {
  using command::list;
  auto found = in.channels().find(channel.type, channel.id);
  if (!found)
    return found.error();
  if (*found == nullptr)
    return member_facts{};
  const auto& row = (*found)->row;
  auto marked = in.rows().has<keyed::user_group_row>(channel);
  if (!marked)
    return marked.error();
  auto member = in.rows().has<member_row>(row.chan_no, list::subscriber, uid);
  if (!member)
    return member.error();
  auto role = in.rows().find<keyed::role_row>(channel, uid);
  if (!role)
    return role.error();
  return member_facts{row.flags,
                      row.counts[static_cast<std::size_t>(list::subscriber)],
                      *marked, *member, role->value_or(keyed::role_row{}).role};
}

result<void> add_last_claims(state& in, const channel_key& user,
                             user_view& to) {
  auto found = in.rows().find<keyed::profile_row>(user);
  if (!found)
    return found.error();
  if (auto& row = *found) {
    to.claimed_name = std::move(row->claimed_name);
    to.claimed_logo = std::move(row->claimed_logo);
    to.claimed_at_s = row->claimed_at_s;
  }
  return {};
}

result<member_facts> view_of(const fetch_member_facts& what, state& of) {
  return member_facts_of(of, what.channel, what.uid);
}

result<std::vector<keyed::settings_row>> view_of(const fetch_settings& what,
                                                 state& of) {
  std::vector<keyed::settings_row> res;
  // Most users have none, and each conversation sync asks.
  auto some = of.rows().has<keyed::settings_row>(what.uid);
  if (!some)
    return some.error();
  for (std::size_t i = 0; *some && i < what.channels.size(); ++i) {
    auto row = of.rows().find<keyed::settings_row>(what.uid, what.channels[i]);
    if (!row)
      return row.error();
    if (*row)
      res.push_back(std::move(**row));
  }
  return res;
}

result<channel_event_page> view_of(const fetch_channel_events& what,
                                   state& of) {
  using keyed::channel_event_row;
  // A page ends with the event that passes this many rows, after about 1 ms.
  constexpr std::size_t rows_max = 1'000;
  channel_event_page res;
  res.passed = res.latest = last_change_of(of.mark().applied);
  std::size_t rows = 0;
  auto add = [&](row_values& values) {
    auto x = keyed::take_row<channel_event_row>(values);
    auto uid = std::exchange(x.uid, {});
    if (res.events.empty() || res.events.back().head.event != x.event) {
      if (res.events.size() == what.limit || rows >= rows_max) {
        res.passed = x.event - 1;
        return false;
      }
      res.events.push_back({std::move(x)});
    }
    if (!uid.empty())
      res.events.back().uids.push_back(std::move(uid));
    ++rows;
    return true;
  };
  const auto range
    = rows_with<channel_event_row>().from(what.after + 1, std::string_view{});
  if (auto done = of.rows().scan(range, add); !done)
    return done.error();
  return res;
}

} // namespace jindou::storage
