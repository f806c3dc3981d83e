#include "actors/chat/groups/inspection/social_lists.hpp"

#include "actors/chat/groups/inspection/social_facts.hpp"
#include "actors/chat/groups/notes.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/commands/cluster/member_commands.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/basics/try.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::inspection {

namespace {

struct block_entry {
  /// A group, or a uid with the type 0.
  channel_key key;
  std::uint64_t since = 0;
};

struct block_page {
  std::vector<block_entry> entries;
  bool more = false;
};

waiting<result<block_page>> read_blocks(shell_call& call, std::string uid,
                                        browse query) {
  using keyed::blocked_group_row;
  block_page res;
  if (query.after.key.type == 0) {
    CO_TRY(users, co_await call.read(query));
    for (const auto& x : users.members)
      res.entries.push_back({{0, x.uid}, x.since});
    res.more = users.next.has_value();
  }
  const auto left = query.limit - res.entries.size();
  auto range = keyed::rows_with<blocked_group_row>(uid).after(query.after.key);
  CO_TRY(groups, co_await call.list(std::move(range), left + 1));
  res.more = res.more || groups.size() > left;
  groups.resize(std::min(groups.size(), left));
  for (const auto& x : groups)
    res.entries.push_back({x.channel});
  co_return res;
}

} // namespace

waiting<table> list_blocks(shell_call& call, std::string uid) {
  browse query{
    browse::subject::members, {channel_type::person, uid}, command::list::deny};
  if (auto fault = read_page_options(call.asked, query))
    co_return *std::move(fault);
  query.limit = std::clamp<std::size_t>(query.limit, 1, browsed_rows_max);
  CO_TRY_READ(page, co_await read_blocks(call, uid, query));
  table res;
  res.facts = {{"uid", uid}};
  res.columns = {{"kind"}, {"uid"}, {"channel"}, {"since", kind::time}};
  for (const auto& [key, since] : page.entries) {
    if (key.type == 0)
      res.rows.push_back({"user", key.id, "", unless_zero(since)});
    else
      res.rows.push_back({"channel", "", spell(key), ""});
  }
  add_next_fact(res,
                page.more ? cursor_text({0, page.entries.back().key}) : "");
  res = with_read_facts(std::move(res), {}, call.stale());
  co_return co_await with_names(call, std::move(res));
}

waiting<table> list_roles(shell_call& call, channel_key channel) {
  CO_TRY_READ(roles, co_await read_roles(call, channel));
  std::ranges::stable_sort(roles, {}, &keyed::role_row::role);
  table res;
  res.facts = {{"channel", spell(channel)}};
  res.columns = {{"uid"}};
  for (const auto& x : roles)
    res.rows.push_back({x.uid});
  add_stale_fact(res, call.stale());
  res = co_await with_names(call, std::move(res));
  co_return co_await with_roles(call, std::move(res), channel, "");
}

waiting<table> list_observer_rows(shell_call& call, channel_key channel) {
  CO_TRY_READ(all, co_await read_observers(call, channel));
  table res;
  res.facts = {{"channel", spell(channel)},
               {"count", std::to_string(all.size()), kind::number}};
  res.columns = {{"uid"}, {"since", kind::time}, {"sessions", kind::number}};
  for (const auto& x : all)
    res.rows.push_back({x.uid, unless_zero(x.joined_at_ms),
                        std::to_string(call.of.online.devices(x.uid).size())});
  add_stale_fact(res, call.stale());
  res = co_await with_names(call, std::move(res));
  co_return co_await with_roles(call, std::move(res), channel, "");
}

waiting<table> list_staff_rows(shell_call& call, channel_key channel) {
  if (const auto id = ticket_of_notes(channel); !id.empty())
    channel.id.resize(id.size());
  const auto notes = notes_channel_of(channel);
  CO_TRY_READ(all, co_await read_staff(call, channel));
  CO_TRY_READ(readers,
              co_await read_members(call, notes, command::list::subscriber));
  table res;
  res.facts = {{"channel", spell(channel)},
               {"count", std::to_string(all.size()), kind::number}};
  res.columns = {{"uid"}, {"reads_notes"}, {"sessions", kind::number}};
  for (const auto& x : all)
    res.rows.push_back(
      {x.uid,
       yes_or_no(std::ranges::count(readers, x.uid, &list_member::uid) != 0),
       std::to_string(call.of.online.devices(x.uid).size())});
  if (readers.size() < all.size())
    res.notes.emplace_back("Staff can read the notes only while they are "
                           "members or observers of the ticket.");
  add_stale_fact(res, call.stale());
  res = co_await with_names(call, std::move(res));
  co_return co_await with_roles(call, std::move(res), channel, "");
}

} // namespace jindou::actors::inspection
