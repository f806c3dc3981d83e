#include "actors/chat/groups/social_reads.hpp"

#include "messages/basics/try.hpp"

#include <algorithm>
#include <span>
#include <utility>

namespace jindou::actors {

waiting<result<member_facts>>
read_member_facts(node_call& call, channel_key channel, std::string uid) {
  return call.read(fetch_member_facts{std::move(channel), std::move(uid), {}});
}

waiting<result<std::vector<keyed::role_row>>> read_roles(node_call& call,
                                                         channel_key group) {
  co_return co_await call.list(keyed::rows_with<keyed::role_row>(group));
}

waiting<result<std::vector<keyed::observer_row>>>
read_observers(node_call& call, channel_key group) {
  using keyed::observer_row;
  static_assert(observer_row::observers_max <= fetch_rows::rows_max);
  co_return co_await call.list(keyed::rows_with<observer_row>(group));
}

waiting<result<std::vector<keyed::profile_row>>>
read_profiles(node_call& call, std::vector<channel_key> channels) {
  using keyed::profile_row;
  std::vector<fetch_rows> queries;
  queries.reserve(channels.size());
  for (const auto& x : channels)
    queries.push_back(keyed::query_rows(keyed::row_with<profile_row>(x)));
  CO_TRY(found, co_await call.read_each(std::move(queries)));
  std::vector<profile_row> res;
  res.reserve(found.size());
  for (auto& rows : found)
    res.push_back(rows.empty() ? profile_row{}
                               : keyed::take_row<profile_row>(rows.front()));
  co_return res;
}

waiting<result<settings_by_channel>>
read_settings(node_call& call, std::string uid,
              std::vector<channel_key> channels) {
  settings_by_channel res;
  for (std::span left{channels}; !left.empty() && !uid.empty();) {
    const auto some
      = left.first(std::min(fetch_settings::channels_max, left.size()));
    left = left.subspan(some.size());
    fetch_settings query{uid, {some.begin(), some.end()}, {}};
    CO_TRY(found, co_await call.read(std::move(query)));
    for (const auto& x : found)
      res.emplace(x.channel, x);
  }
  co_return res;
}

waiting<result<std::vector<std::string>>> read_muting_users(node_call& call,
                                                            channel_key of) {
  using keyed::muted_row;
  std::vector<std::string> res;
  for (auto more = true; more;) {
    auto query = keyed::query_rows(
      keyed::rows_with<muted_row>(of).after(res.empty() ? "" : res.back()));
    CO_TRY(found, co_await call.read_local(std::move(query)));
    more = found.size() == fetch_rows::rows_max;
    for (auto& x : keyed::rows_as<muted_row>(std::move(found)))
      res.push_back(std::move(x.uid));
  }
  co_return res;
}

} // namespace jindou::actors
