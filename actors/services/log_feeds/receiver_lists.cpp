#include "actors/services/log_feeds/receiver_lists.hpp"

#include "actors/chat/groups/social_reads.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/memory_gate.hpp"
#include "messages/policy/read_rule.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::webhooks {

namespace {

/// The size limit of the cache, about 300,000 uids. When it is exceeded, the
/// next read of a list first clears the cache.
constexpr std::size_t kept_list_bytes_max = 16 << 20;

} // namespace

void add_named_receivers(const channel_key& x,
                         std::vector<std::string_view>& uids) {
  auto add = [&uids](std::string_view uid) {
    if (!uid.empty() && std::ranges::find(uids, uid) == uids.end())
      uids.push_back(uid);
  };
  if (x.type != channel_type::person)
    return add(visitor_in(x.type, x.id));
  if (auto ends = split_channel_id(x.id)) {
    add(ends->first);
    add(ends->second);
  }
}

void receiver_lists::find(const channel_key& channel, found_fun found,
                          bool with_observers) {
  key wanted{channel.type, channel.id, services_.version_of(channel),
             with_observers};
  auto [at, fresh] = lists_.try_emplace(wanted);
  if (!fresh && at->second.askers.empty())
    return found(list_ptr{at->second.members});
  at->second.askers.push_back(std::move(found));
  if (!fresh)
    return;
  if (bytes_ > scaled_to_memory(kept_list_bytes_max, services_.memory_limit)) {
    std::erase_if(lists_, [](auto& x) { return x.second.askers.empty(); });
    bytes_ = 0;
  }
  bytes_ += 2 * sizeof *at + channel.id.size();
  services_.loop->start(read(wanted));
}

void receiver_lists::add(list_member x, entry& to) {
  bytes_ += sizeof x + x.uid.size();
  to.members->push_back(std::move(x));
}

waiting<errc> receiver_lists::add_subscribers(channel_key channel, entry& to) {
  fetch_members query;
  query.channel = std::move(channel);
  query.limit = page_size;
  for (;; query.after = to.members->back().uid) {
    CO_TRY(page, co_await services_.call().read_local(query));
    for (auto& x : page)
      add(std::move(x), to);
    if (page.size() != page_size)
      co_return errc::none;
  }
}

waiting<errc> receiver_lists::add_observers(channel_key channel, entry& to) {
  auto call = services_.call();
  call.tolerate_lag({});
  CO_TRY(all, co_await read_observers(call, std::move(channel)));
  for (auto& x : all)
    add({std::move(x.uid), x.joined_at_ms}, to);
  co_return errc::none;
}

waiting<void> receiver_lists::read(key of) {
  const channel_key channel{std::get<0>(of), std::get<1>(of)};
  auto& list = lists_.at(of); // It stays while it has askers.
  // A user who is promoted between the two reads is then in both parts.
  auto e = errc::none;
  if (std::get<3>(of))
    e = co_await add_observers(channel, list);
  if (e == errc::none)
    e = co_await add_subscribers(channel, list);
  if (e != errc::none) {
    auto failed = lists_.extract(of);
    for (auto& found : failed.mapped().askers)
      found(e);
    co_return;
  }
  const list_ptr members = list.members;
  for (auto& found : std::exchange(list.askers, {}))
    found(members);
}

} // namespace jindou::actors::webhooks
