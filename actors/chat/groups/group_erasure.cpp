#include "actors/chat/groups/group_erasure.hpp"

#include "actors/node_api/writes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <array>
#include <ranges>
#include <set>
#include <utility>

namespace jindou::actors {

namespace {

/// Returns the jobs in the Raft group of `id` whose key begins with `key`.
waiting<result<std::vector<erasure_job>>>
read_group_jobs(node_call& call, const std::string& id, std::string key) {
  const auto home = data_owner::channel(channel_type::group, id);
  fetch_named_values query{
    std::string{group_erasure_prefix} + key, call.group_of(home), {}};
  CO_TRY(values, co_await call.read(std::move(query)));
  co_return erasure_jobs_in(values, group_erasure_prefix);
}

waiting<result<void>> erase_channel_data(node_call& call, std::string id) {
  channel_order order{
    {channel_type::group, std::move(id)}, event_type::channel_delete, {}, {}};
  order.commands.emplace_back(command::group_erase{order.channel});
  return carry_out(call, std::move(order));
}

/// A revoked hold passes them in this order, so reads in the same order cannot
/// miss it.
constexpr std::array pending_phases{keyed::hold_phase::released,
                                    keyed::hold_phase::dead};

/// The holds of an erasure are released with the time 0.
std::vector<fetch_due_holds> due_erased_holds(const node_call& call,
                                              keyed::hold_phase phase) {
  const std::uint64_t until = phase == keyed::hold_phase::dead ? INT64_MAX : 0;
  std::vector<fetch_due_holds> res;
  for (const auto owner : call.data_groups())
    res.push_back({call.group_of(owner), phase, until, fetched_holds_max});
  return res;
}

/// The row comes first. A row from after the read of the jobs would look done.
waiting<result<group_erasure_status>> read_own_erasure(node_call& call,
                                                       std::string id) {
  using keyed::erased_group_row;
  const channel_key group{channel_type::group, id};
  CO_TRY(row, co_await call.find<erased_group_row>(group));
  group_erasure_status res;
  if (!row)
    co_return res;
  res.last = *std::move(row);
  CO_TRY(jobs, co_await read_group_jobs(call, id, erasure_key(id)));
  for (auto& x : jobs)
    if (x.started == res.last.generation && !x.is_leftover())
      res.job = std::move(x);
  co_return res;
}

} // namespace

waiting<result<void>> start_group_erasure(node_call& call, std::string id) {
  CO_TRY(jobs, co_await read_group_jobs(call, id, ""));
  const auto most = group_erasures_per_home_max(call.data_groups().size());
  if (jobs.size() >= most
      && std::ranges::count(jobs, id, &erasure_job::uid) == 0)
    co_return errc::too_large;
  // In the other order, a late entry could hide commands of the next group.
  CO_TRY(co_await erase_channel_data(call, command_channel_id(id)));
  co_return co_await erase_channel_data(call, std::move(id));
}

/// The erasure of a ticket ends with that of its notes.
waiting<result<group_erasure_status>> read_group_erasure(node_call& call,
                                                         std::string id) {
  auto res = co_await read_own_erasure(call, id);
  if (!res || res->last.generation == 0 || (res->job && res->job->is_hiding()))
    co_return res;
  auto notes_id = notes_channel_of({channel_type::group, std::move(id)}).id;
  CO_TRY(notes, co_await read_own_erasure(call, std::move(notes_id)));
  if (notes.job && notes.last.time <= res->last.time
      && (!res->job || notes.job->is_hiding()))
    res->job = std::move(notes.job);
  co_return res;
}

waiting<result<std::size_t>> count_files_of_erased(node_call& call,
                                                   std::string id) {
  const auto group = channel_hash_of({channel_type::group, id});
  const auto commands
    = channel_hash_of({channel_type::group, command_channel_id(id)});
  const auto notes
    = channel_hash_of(notes_channel_of({channel_type::group, id}));
  // The hold of a report can be in any Raft group.
  const auto is_of_group = [&](const file_hold& x) {
    return x.revoked == keyed::revocation::erased
           && (x.id.holder.id == group || x.id.holder.id == commands
               || x.id.holder.id == notes || was_uploaded_to(x.id.key, group)
               || was_uploaded_to(x.id.key, notes));
  };
  std::set<std::string> keys;
  auto is_cut = false;
  for (const auto phase : pending_phases) {
    const auto all = co_await call.read_all(due_erased_holds(call, phase));
    for (const auto& found : all) {
      CO_TRY(found);
      is_cut = is_cut || found->size() == fetched_holds_max;
      for (const auto& x : *found | std::views::filter(is_of_group))
        keys.insert(x.id.key);
    }
  }
  co_return std::max<std::size_t>(keys.size(), is_cut ? 1 : 0);
}

} // namespace jindou::actors
